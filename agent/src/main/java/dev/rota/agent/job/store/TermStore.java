package dev.rota.agent.job.store;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;

/** Persists the highest coordinator term seen, for fencing. The term never decreases, even after a power failure. */
public final class TermStore {
    private final Path file;
    private long highest;

    /**
     * Reads the term from the data directory.
     *
     * @throws IOException if it cannot be read or is not a number, because guessing it would undo the fencing
     */
    public TermStore(Path data) throws IOException {
        this.file = data.resolve("term");
        String text = DurableFiles.readText(file).orElse("0").strip();
        if (!text.matches("\\d{1,18}")) {
            throw new IOException(file + " does not contain a term: '" + text + "'");
        }
        this.highest = Long.parseLong(text);
    }

    public synchronized long highest() {
        return highest;
    }

    /**
     * Accepts a term unless it is lower than the highest one seen.
     *
     * @return whether the term was accepted; if so, it is on disk
     */
    public synchronized boolean admit(long term) throws IOException {
        if (term < highest) {
            return false;
        }
        if (term > highest) {
            DurableFiles.write(file, term + "\n");
            highest = term;
        }
        return true;
    }
}
