package dev.rota.coordinator.journal.storage;

import java.io.IOException;

/** Thrown when a journal file is corrupt. */
public final class DamagedJournalException extends IOException {
    private static final long serialVersionUID = 1L;

    public DamagedJournalException(String message) {
        super(message
                + "; nothing was changed. With several coordinators: replace this one (rota coordinators remove, an empty"
                + " directory, rota coordinators add); never use an older copy, which lacks acknowledged"
                + " records. With a single coordinator: restore the journal directory from a backup");
    }
}
