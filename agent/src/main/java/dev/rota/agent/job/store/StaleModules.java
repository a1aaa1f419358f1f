package dev.rota.agent.job.store;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks modules whose files may be newer than the running code. A name is persisted before its file changes and
 * removed once the running code is verified, so the record survives crashes. Thread-safe.
 */
public final class StaleModules {
    private final Path file;
    private final SortedSet<String> names = new TreeSet<>();
    private int changing;
    private long changes;

    /** Loads the names saved by an earlier agent process. */
    public StaleModules(DataLayout places) throws IOException {
        this.file = places.staleModules();
        DurableFiles.readText(file).ifPresent(text -> text.lines().forEach(names::add));
    }

    public synchronized List<String> names() {
        return List.copyOf(names);
    }

    /** Durably marks modules as stale, before their files are changed or loaded. */
    public synchronized void begin(Collection<String> modules) throws IOException {
        if (names.addAll(modules)) {
            save();
        }
        changing++;
        changes++;
    }

    /** Ends the change announced by {@link #begin}, whether or not it succeeded. */
    public synchronized void end() {
        changing--;
    }

    /** Clears the mark of modules whose running code matches their files. */
    public synchronized void proven(Collection<String> modules) throws IOException {
        if (names.removeAll(modules)) {
            save();
        }
    }

    /** The change counter. Read it before querying the product, and pass it to {@link #seenAlike}. */
    public synchronized long changes() {
        return changes;
    }

    /** Clears the mark of modules that were observed to match their files, unless files have changed since the query began. */
    public synchronized void seenAlike(Collection<String> modules, long changesBefore) throws IOException {
        if (changing == 0 && changes == changesBefore) {
            proven(modules);
        }
    }

    private void save() throws IOException {
        DurableFiles.write(file, names.isEmpty() ? "" : String.join("\n", names) + "\n");
    }
}
