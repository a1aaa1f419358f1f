package dev.rota.coordinator.journal.storage;

import java.io.IOException;

/** Thrown when a journal file is corrupt. */
public final class DamagedJournalException extends IOException {

    public DamagedJournalException(String message) {
        super(message
                + "; nothing was changed. If the other coordinators are a majority, replace this one (rota coordinators"
                + " remove, an empty directory, rota coordinators add); never use an older copy, which lacks acknowledged"
                + " records. If they are not, run 'rota-coordinator recover' on one that is intact. If none is,"
                + " restore the journal directory from a backup with 'rota-coordinator restore'");
    }
}
