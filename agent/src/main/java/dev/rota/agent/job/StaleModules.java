package dev.rota.agent.job;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.DurableFiles;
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

    /** Reads what an earlier agent process has left. */
    StaleModules(DataLayout places) throws IOException {
        this.file = places.staleModules();
        DurableFiles.readText(file).ifPresent(text -> text.lines().forEach(names::add));
    }

    /** Their names, in order. */
    public synchronized List<String> names() {
        return List.copyOf(names);
    }

    /** Files of these modules are about to be changed, or loaded; when this returns that survives a power failure. */
    synchronized void begin(Collection<String> modules) throws IOException {
        if (names.addAll(modules)) {
            save();
        }
        changing++;
        changes++;
    }

    /** What {@link #begin} announced is over, well or not. */
    synchronized void end() {
        changing--;
    }

    /** What runs of these modules is what their files hold. */
    synchronized void proven(Collection<String> modules) throws IOException {
        if (names.removeAll(modules)) {
            save();
        }
    }

    /** To be asked before a look at the product and handed to {@link #seenAlike}. */
    synchronized long changes() {
        return changes;
    }

    /** The product was seen running what these modules' files hold; nothing follows from it if files were changed since the look began. */
    synchronized void seenAlike(Collection<String> modules, long changesBefore) throws IOException {
        if (changing == 0 && changes == changesBefore) {
            proven(modules);
        }
    }

    private void save() throws IOException {
        DurableFiles.write(file, names.isEmpty() ? "" : String.join("\n", names) + "\n");
    }
}
