package dev.rota.agent.app;

import dev.rota.agent.secret.KnownSecrets;
import java.io.PrintWriter;

/** Prints lines without the known secrets. */
record RedactedOutput(PrintWriter writer) {
    void println(String line) {
        writer.println(KnownSecrets.redactor().text(line));
    }

    /** Prints a line of names, versions or digests, which a short secret must not garble. */
    void printNames(String line) {
        writer.println(KnownSecrets.redactor().name(line));
    }
}
