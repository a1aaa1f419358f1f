package dev.rota.agent.store;

import dev.rota.agent.file.FileStatus;
import dev.rota.archive.ArchiveEntry.Kind;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The files of a stored tree that have several names in it. A restore replaces either all names of such a file, or none. */
final class HardLinks {
    private final Set<String> firstNames = new HashSet<>();
    private final Set<String> separated = new HashSet<>();

    /** By a file's first name in the index, the first of its names that was restored. */
    private final Map<String, String> restored = new HashMap<>();

    /** By a live file that has several names, the file of the index that it was found to equal. */
    private final Map<String, String> claimed = new HashMap<>();

    /** @param live the directory with which the tree is compared */
    HardLinks(StoredTree tree, Optional<Path> live) throws IOException {
        try (IndexReader index = tree.index()) {
            for (Optional<StoredEntry> next = index.nextHardLink(); next.isPresent(); next = index.nextHardLink()) {
                StoredEntry link = next.get();
                firstNames.add(link.target());
                if (live.isPresent() && !isOneFile(live.get(), link)) {
                    separated.add(link.target());
                }
            }
        }
    }

    private static boolean isOneFile(Path live, StoredEntry link) {
        Optional<String> first = identity(live, link.target());
        return first.isPresent() && first.equals(identity(live, link.name()));
    }

    private static Optional<String> identity(Path live, String name) {
        Path file = live.resolve(new RawPath(name).toPath()).normalize();
        try {
            return file.toRealPath().equals(file) ? FileStatus.of(file).map(Stamps::of) : Optional.empty();
        } catch (IOException goneOrDamaged) {
            return Optional.empty();
        }
    }

    /** Whether the names of this entry's file no longer lead to one live file. */
    boolean areSeparated(StoredEntry entry) {
        return separated.contains(firstName(entry));
    }

    /** Whether a live file may stay for this entry. It must not stay for two that were separate, as after a deduplication. */
    boolean claim(StoredEntry entry, FileStatus found) {
        return found.links() == 1
                || claimed.computeIfAbsent(Stamps.of(found), file -> firstName(entry))
                        .equals(firstName(entry));
    }

    /** Records that an entry is restored, and returns the name to link it to, if its file was restored before. */
    Optional<String> restore(StoredEntry entry) {
        return firstNames.contains(firstName(entry))
                ? Optional.ofNullable(restored.putIfAbsent(firstName(entry), entry.name()))
                : Optional.empty();
    }

    private static String firstName(StoredEntry entry) {
        return entry.kind() == Kind.HARD_LINK ? entry.target() : entry.name();
    }
}
