package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;

/** Marks a journal whose cluster was restored or recovered without it, so that it is never started again. */
public final class Tombstone {
    static final String FILE = "superseded";

    private Tombstone() {}

    /** Marks the journal durably, and returns the reason to stop. */
    public static JournalException write(JournalFiles files, String path, String successor) throws IOException {
        try (LogFile file = files.open(FILE)) {
            file.sync();
        }
        return refusal(path, "coordinator " + successor + " reports that the");
    }

    /** Refuses a marked journal. */
    public static void check(JournalFiles files, String path) throws IOException, JournalException {
        if (files.names().contains(FILE)) {
            throw refusal(path, "the");
        }
    }

    private static JournalException refusal(String path, String source) {
        return new JournalException("journal " + path + ": is superseded: " + source
                + " cluster was restored or recovered without this journal. To rejoin, move this directory away, start"
                + " the coordinator and run 'rota coordinators add NAME'");
    }
}
