package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.DiskFullException;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.store.ClonePlaces;
import dev.rota.agent.store.LiveTree;
import dev.rota.agent.store.Pass;
import dev.rota.agent.store.StoredTree;
import dev.rota.agent.store.TreeReader;
import dev.rota.agent.store.TreeSize;
import dev.rota.agent.store.TreeStore;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.archive.ZstdLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The part of an archive job that concerns its stored trees. */
final class TreeOperations {
    /** Far more than the resolution of file times and the duration of a write. */
    static final Duration SETTLING = Duration.ofSeconds(30);

    /** What changes during a longer precopy is worth another pass before the stop. */
    private static final Duration LONG_PASS = Duration.ofSeconds(20);

    private static final int MAX_PASSES = 3;

    private final ArchiveJob job;
    private final ArchiveJob.Listener listener;
    private final Duration settling;
    private final DataLayout places;
    private final TreeStore store;

    TreeOperations(ArchiveJob job, ArchiveJob.Listener listener, Duration settling) {
        this.job = job;
        this.listener = listener;
        this.settling = settling;
        this.places = new DataLayout(job.data());
        this.store = new TreeStore(places.backups(), places.precopy(), job.reach());
    }

    /** Stores the trees while the product serves, with one processor. Returns the number of files. */
    long precopy() throws IOException, InterruptedException {
        new ClonePlaces(places.backups()).sweep();
        long files = 0;
        for (Path path : job.trees()) {
            TreeStore.Survey survey = store.survey(live(path));
            if (!survey.size().cloned()) {
                new DiskSpace(places.backups(), job.diskFloorBytes())
                        .require(survey.size().unsavedBytes());
            }
            listener.start("archiving " + RawPath.of(path.getFileName()), survey.unreadBytes());
            files += precopy(path).files();
        }
        return files;
    }

    private StoredTree precopy(Path path) throws IOException, InterruptedException {
        for (int pass = 1; ; pass++) {
            long start = System.nanoTime();
            StoredTree stored = update(path, pass == 1 ? Pass.Purpose.PRECOPY : Pass.Purpose.REPEATED_PRECOPY, false);
            if (pass == MAX_PASSES || System.nanoTime() - start < LONG_PASS.toNanos()) {
                return stored;
            }
            listener.start("archiving the changes of " + RawPath.of(path.getFileName()), 0);
        }
    }

    /** Brings the precopies up to date, and returns them by their paths. */
    Map<Path, StoredTree> complete(boolean parallel) throws IOException, InterruptedException {
        Map<Path, StoredTree> trees = new LinkedHashMap<>();
        for (Path path : job.trees()) {
            listener.start("archiving the changes of " + RawPath.of(path.getFileName()), 0);
            try {
                trees.put(path, update(path, Pass.Purpose.BACKUP, parallel));
            } catch (DiskFullException e) {
                // The room check has counted each file once, and outdated copies are deleted only after a pass.
                store.discardPrecopy(path.toRealPath());
                trees.put(path, update(path, Pass.Purpose.BACKUP, parallel));
            }
        }
        return trees;
    }

    private StoredTree update(Path path, Pass.Purpose purpose, boolean parallel)
            throws IOException, InterruptedException {
        ZstdLibrary.load(job.data());
        LiveTree tree = live(path);
        // Only the recipe's earlier actions write to the agent's own directories.
        boolean finished = tree.origin().startsWith(FileTrees.realPath(job.data()))
                || tree.origin().startsWith(FileTrees.realPath(places.backups()));
        return store.update(
                tree,
                new Pass(
                        purpose,
                        finished ? Duration.ZERO : settling,
                        finished,
                        parallel,
                        job.diskFloorBytes(),
                        listener::add));
    }

    /** Measures the job's first path. */
    TreeSize survey() throws IOException {
        Path path = job.paths().get(0);
        return job.trees().contains(path) ? store.survey(live(path)).size() : TreeStore.sizeOf(live(path));
    }

    /** The bytes that a backup would read from the trees. */
    long unreadBytes() throws IOException {
        long bytes = 0;
        for (Path path : job.trees()) {
            bytes += store.survey(live(path)).unreadBytes();
        }
        return bytes;
    }

    private LiveTree live(Path path) throws IOException {
        return new BackupSource(job.paths()).tree(path.toRealPath());
    }

    /** Passes a tree on. If the job has a path of its name, that is only what differs from it. */
    void read(String activity, StoredTree tree, RawPath name, EntrySink sink, Predicate<RawPath> wanted)
            throws IOException {
        Optional<Path> against = job.trees().stream()
                .filter(path -> path.endsWith(name.toPath()) && Files.exists(path))
                .findFirst();
        read(activity, tree, name, against, wanted, sink);
    }

    /** Checks that every file has its object, and reads those that a restore would take now. Returns the number of files. */
    long verify(StoredTree tree) throws IOException {
        long files = TreeReader.requireObjects(tree);
        RawPath name = RawPath.of(tree.origin().getFileName());
        read(
                "verifying " + name,
                tree,
                name,
                Optional.of(tree.origin()).filter(Files::exists),
                any -> true,
                (entry, content) -> {});
        return files;
    }

    private void read(
            String activity,
            StoredTree tree,
            RawPath name,
            Optional<Path> against,
            Predicate<RawPath> wanted,
            EntrySink sink)
            throws IOException {
        ZstdLibrary.load(job.data());
        listener.start(activity, tree.bytes());
        Optional<LiveTree> live = against.isPresent()
                ? Optional.of(new BackupSource(List.of()).tree(against.get().toRealPath()))
                : Optional.empty();
        TreeReader.read(tree, name, live, wanted, sink, listener::add);
    }
}
