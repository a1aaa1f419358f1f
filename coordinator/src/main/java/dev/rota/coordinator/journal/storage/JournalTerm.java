package dev.rota.coordinator.journal.storage;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Changes the term in the journal of a stopped coordinator. To Raft, a higher term looks like elections that nobody won. */
public final class JournalTerm {
    /** Agents store at most 18 digits; this leaves room for all later elections. */
    private static final long MAX = 999_999_999_999_999L;

    static final String FILE = "term";

    private JournalTerm() {}

    /**
     * Raises the term to at least this value; never lowers it.
     *
     * @return the term before
     * @throws IllegalArgumentException if the term is out of range, or the directory holds no journal
     * @throws JournalException if a coordinator is using the directory
     */
    public static long raise(Path journal, long term) throws IOException, JournalException {
        if (term < 1 || term > MAX) {
            throw new IllegalArgumentException("the term must be between 1 and " + MAX + ", not " + term);
        }
        if (Files.notExists(journal.resolve(FILE))) {
            throw new IllegalArgumentException(journal + " contains no journal; restore the data directory first");
        }
        try (JournalDirectory locked = JournalDirectory.open(journal);
                RaftMetadata metadata = RaftMetadata.open(new DiskFiles(locked.path()).open(FILE))) {
            long before = metadata.term();
            if (term > before) {
                metadata.write(term, null);
            }
            return before;
        }
    }
}
