package dev.rota.agent.store;

import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.MountEntry;
import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.PinnedFile;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds where a tree's files can be cloned. If that is not among the backups, the stored tree goes into a private directory at the top of
 * the files' own file system, and the backup links to it.
 *
 * @param backups the root of all backups
 */
public record ClonePlaces(Path backups) {
    /** Backups and restores leave everything with the prefix of replaced data alone. */
    private static final String HOME = ".rota-replaced-clones-";

    /** Among the backups: a link to each such directory. */
    private static final String HOMES = ".clones";

    /** Where clones may be kept besides the directory of the backups. */
    public enum Reach {
        NOWHERE_ELSE,
        /** Not within the tree, which a container can read and its engine can delete. */
        OUTSIDE_THE_TREE,
        SAME_FILE_SYSTEM
    }

    /**
     * @param home a directory on another file system than the backups, which need not exist yet
     * @param clones whether files can be cloned there
     */
    record Place(Optional<Path> home, boolean clones) {}

    Place choose(LiveTree tree, Reach reach) throws IOException {
        Place compressed = new Place(Optional.empty(), false);
        Optional<Path> sample = firstFile(tree);
        boolean hasMounts = MountEntry.all().stream()
                .map(MountEntry::point)
                .anyMatch(point -> point.startsWith(tree.origin())
                        && !point.equals(tree.origin())
                        && !tree.omitted().test(point));
        if (sample.isEmpty() || hasMounts) {
            return compressed;
        }
        try (PinnedFile file = PinnedFile.of(sample.get())) {
            if (!file.status().isFile()) {
                return compressed;
            }
            if (file.canBeClonedInto(FileTrees.nearestExisting(backups))) {
                return new Place(Optional.empty(), true);
            }
            Path top =
                    Stamps.topOf(tree.origin(), FileStatus.read(tree.origin()).device());
            // The name is random, because several agents may use one file system.
            Path home = Files.isSymbolicLink(linkTo(top))
                    ? Files.readSymbolicLink(linkTo(top))
                    : top.resolve(HOME + UUID.randomUUID().toString().substring(0, 8));
            boolean isAllowed =
                    reach == Reach.SAME_FILE_SYSTEM || (reach == Reach.OUTSIDE_THE_TREE && !top.equals(tree.origin()));
            boolean isUsable = RunAs.agentIsRoot() && (!FileTrees.exists(home) || isPrivate(home));
            return isAllowed && isUsable && file.canBeClonedInto(top) ? new Place(Optional.of(home), true) : compressed;
        } catch (NoSuchFileException deleted) {
            return compressed;
        }
    }

    private Path linkTo(Path top) {
        return backups.resolve(HOMES).resolve(Digest.sha256(top.toString()));
    }

    private static Optional<Path> firstFile(LiveTree tree) throws IOException {
        AtomicReference<Path> first = new AtomicReference<>();
        tree.walk((file, name, found) -> !(found.isFile() && found.size() > 0 && first.compareAndSet(null, file)));
        return Optional.ofNullable(first.get());
    }

    private static boolean isPrivate(Path home) throws IOException {
        return FileStatus.of(home)
                .filter(found -> found.isDirectory() && found.uid() == 0 && (found.mode() & 077) == 0)
                .isPresent();
    }

    /** Creates the empty directory of a stored tree, or a link of that name to it. Links come first, so that a sweep finds everything. */
    void create(Path directory, Place place) throws IOException {
        if (place.home().isEmpty()) {
            DurableFiles.directories(directory);
            return;
        }
        Path home = place.home().get();
        Path known = linkTo(home.resolveSibling(""));
        DurableFiles.directories(known.resolveSibling(""));
        if (!FileTrees.exists(known)) {
            DurableFiles.syncParent(Files.createSymbolicLink(known, home));
        }
        DurableFiles.directories(home);
        Path clones = home.resolve(UUID.randomUUID().toString());
        DurableFiles.syncParent(Files.createSymbolicLink(directory, clones));
        DurableFiles.directories(clones);
    }

    /** Deletes the clones to which no backup and no precopy links any more. */
    public void sweep() throws IOException {
        if (FileTrees.entriesIfAny(backups).stream().anyMatch(Files::notExists)) {
            return; // A link leads to backups whose disk is not mounted.
        }
        for (Path known : FileTrees.entriesIfAny(backups.resolve(HOMES))) {
            Path home = Files.readSymbolicLink(known);
            if (!isPrivate(home)) {
                continue;
            }
            List<Path> present = FileTrees.entries(home);
            Set<Path> linked = new HashSet<>();
            for (Path entry : TreeStore.entriesOfAll(backups)) {
                if (Files.isSymbolicLink(entry)) {
                    linked.add(Files.readSymbolicLink(entry));
                }
            }
            for (Path clones : present) {
                if (!linked.contains(clones)) {
                    FileTrees.delete(clones);
                }
            }
            if (FileTrees.entries(home).isEmpty()) {
                Files.delete(home);
                Files.delete(known);
            }
        }
    }
}
