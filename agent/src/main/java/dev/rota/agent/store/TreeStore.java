package dev.rota.agent.store;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.file.FileTrees;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The stored trees of an agent. Each is built in the directory of the precopy, from the last one with the same origin, and a backup then
 * moves it beside its archive.
 *
 * @param backups the root of all backups, which have the directories {@code HOP/NODE}
 * @param precopy a directory in that root
 */
public record TreeStore(Path backups, Path precopy, ClonePlaces.Reach reach) {
    private static final String EARLIER = ".earlier";

    /**
     * The sizes of a tree.
     *
     * @param unreadBytes what a backup would have to read: also files that are probably unchanged
     */
    public record Survey(TreeSize size, long unreadBytes) {}

    private record Dated(StoredTree tree, FileTime time) {}

    /** Brings the precopy of a tree up to date. */
    public StoredTree update(LiveTree tree, Pass pass) throws IOException, InterruptedException {
        ClonePlaces places = new ClonePlaces(backups);
        ClonePlaces.Place place = places.choose(tree, reach);
        Path directory = precopyOf(tree.origin());
        Path aside = directory.resolveSibling(directory.getFileName() + EARLIER);
        Optional<StoredTree> earlier = usable(directory, place);
        if (earlier.isEmpty() || !earlier.get().isUndisturbed()) {
            if (earlier.isPresent()) {
                FileTrees.replace(directory, aside);
            }
            FileTrees.delete(directory);
            DurableFiles.directories(precopy);
            earlier = latest(tree.origin(), place);
            places.create(directory, place);
        }
        StoredTree stored = TreeWriter.write(tree, directory, earlier, place.clones(), pass);
        FileTrees.delete(aside);
        return stored;
    }

    /** Makes a backup's tree the precopy again, because the backup is about to be deleted and repeated. */
    public void takeBack(Path part) throws IOException {
        Optional<StoredTree> tree = StoredTree.describedIn(part);
        if (tree.isPresent() && tree.get().hasItsIndex()) {
            DurableFiles.directories(precopy);
            FileTrees.replace(part, precopyOf(tree.get().origin()));
        }
    }

    /** Compares a tree with its last stored state, without reading any file. */
    public Survey survey(LiveTree tree) throws IOException {
        ClonePlaces.Place place = new ClonePlaces(backups).choose(tree, reach);
        Optional<StoredTree> earlier = usable(precopyOf(tree.origin()), place);
        if (earlier.isEmpty()) {
            earlier = latest(tree.origin(), place);
        }
        try (IndexReader index = earlier.isPresent() ? earlier.get().index() : IndexReader.empty(tree.origin())) {
            TreeSurvey survey = new TreeSurvey(index);
            tree.walk(survey);
            return survey.result(place.clones());
        }
    }

    /** The size of a tree that goes into an archive. */
    public static TreeSize sizeOf(LiveTree tree) throws IOException {
        try (IndexReader none = IndexReader.empty(tree.origin())) {
            TreeSurvey survey = new TreeSurvey(none);
            tree.walk(survey);
            return survey.result(false).size();
        }
    }

    public void discardPrecopy(Path origin) throws IOException {
        FileTrees.delete(precopyOf(origin));
        new ClonePlaces(backups).sweep();
    }

    private Path precopyOf(Path origin) {
        return precopy.resolve(Digest.sha256(RawPath.of(origin).bytes()).substring(0, 32));
    }

    private Optional<StoredTree> latest(Path origin, ClonePlaces.Place place) throws IOException {
        List<Dated> candidates = new ArrayList<>();
        for (Path entry : entriesOfAll(backups)) {
            Optional<StoredTree> tree = StoredTree.describedIn(entry);
            if (tree.isPresent() && hasOrigin(tree.get(), origin)) {
                candidates.add(new Dated(tree.get(), Files.getLastModifiedTime(entry.resolve(StoredTree.SUMMARY))));
            }
        }
        candidates.sort(Comparator.comparing(Dated::time).reversed());
        for (Dated candidate : candidates) {
            Optional<StoredTree> tree = usable(candidate.tree().directory(), place);
            if (tree.isPresent()) {
                return tree;
            }
        }
        return Optional.empty();
    }

    private static boolean hasOrigin(StoredTree tree, Path origin) throws IOException {
        try {
            return tree.origin().equals(origin);
        } catch (BadArchiveException | FileSystemException damaged) {
            return false;
        }
    }

    /** The tree in a directory, if its index is intact, and a new tree in that place can share its objects. */
    private Optional<StoredTree> usable(Path directory, ClonePlaces.Place place) throws IOException {
        Optional<StoredTree> tree = StoredTree.describedIn(directory);
        if (tree.isEmpty() || !tree.get().hasItsIndex()) {
            return Optional.empty();
        }
        boolean isOwn = directory.startsWith(precopy)
                && Files.isSymbolicLink(directory) == place.home().isPresent();
        return isOwn
                        || canLink(
                                directory.resolve(StoredTree.SUMMARY),
                                place.home().orElse(backups))
                ? tree
                : Optional.empty();
    }

    private static boolean canLink(Path file, Path directory) throws IOException {
        try {
            Files.delete(Files.createLink(directory.resolve(".link-" + UUID.randomUUID()), file));
            return true;
        } catch (FileSystemException otherFileSystem) {
            return false;
        }
    }

    /** The entries of the precopy and of each backup's directory, among others. */
    static List<Path> entriesOfAll(Path backups) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path hop : FileTrees.entriesIfAny(backups)) {
            for (Path node : FileTrees.entriesIfAny(hop)) {
                all.add(node);
                if (Files.isDirectory(node, NOFOLLOW_LINKS) && Files.isReadable(node)) {
                    all.addAll(FileTrees.entries(node));
                }
            }
        }
        return all;
    }
}
