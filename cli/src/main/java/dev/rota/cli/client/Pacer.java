package dev.rota.cli.client;

import java.time.Duration;

/** A monotonic clock and sleep function that tests can replace. */
public interface Pacer {
    /** The time since an arbitrary fixed origin. */
    Duration uptime();

    void sleep(Duration time) throws InterruptedException;
}
