package dev.rota.agent.action.proxy;

import dev.rota.agent.action.api.ActionFailure;
import java.io.IOException;

/** The server operations that haproxy offers both on its admin socket and on its statistics page. */
interface HaproxyAdmin {
    /** Sets the administrative state: {@code ready}, {@code drain} or {@code maint}. */
    void setState(String backend, String server, String state) throws ActionFailure, IOException;

    void closeSessions(String backend, String server) throws ActionFailure, IOException;

    /** The statistics as CSV with a header line. */
    String statistics() throws ActionFailure, IOException;
}
