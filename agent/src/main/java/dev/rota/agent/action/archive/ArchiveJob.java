package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.store.ClonePlaces;
import dev.rota.agent.store.TreeSize;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The part of an action that reads or writes a whole archive. It is plain data, so that a worker process can run it.
 *
 * @param paths what to archive, or the directory to extract into and then the paths in it to omit
 * @param sha256 the digest that an existing backup must have
 * @param data the agent's data directory
 * @param trees the paths that become stored trees, or those with which the stored trees of a backup are compared
 */
record ArchiveJob(
        Operation operation,
        Path archive,
        List<Path> paths,
        String sha256,
        Path data,
        long diskFloorBytes,
        List<Path> trees,
        ClonePlaces.Reach reach) {
    /** The arguments before the paths. */
    private static final int WORDS = 5;

    enum Operation {
        /** Measures the first path. */
        SURVEY,
        PRECOPY,
        CREATE,
        /** Creates an archive from the files of one that had recorded no attributes. */
        CREATE_UNRECORDED,
        VERIFY,
        COMPARE_DIGEST,
        MEASURE,
        RESTORE,
        UNPACK
    }

    /** The digest and file count of a created or verified backup, or the room that each top-level entry of a measured one needs. */
    record Result(String sha256, long files, Map<Path, Long> sizes, Attributes attributes, TreeSize tree) {
        static final TreeSize NO_TREE = new TreeSize(0, 0, 0, false);

        Result(TreeSize tree) {
            this("", 0, Map.of(), new Attributes(false, List.of()), tree);
        }

        Result(String sha256, long files) {
            this(sha256, files, Map.of());
        }

        Result(String sha256, long files, Map<Path, Long> sizes) {
            this(sha256, files, sizes, new Attributes(false, List.of()), NO_TREE);
        }
    }

    /** Whether a restored backup has recorded extended attributes, and notes on those that could not be set. */
    record Attributes(boolean recorded, List<String> notes) {}

    /** Receives the progress of a job's passes, which follow one another. */
    interface Listener {
        void start(String activity, long totalBytes);

        void add(long bytes);
    }

    ArchiveJob(Operation operation, Path archive, List<Path> paths, String sha256, Path data, long diskFloorBytes) {
        this(operation, archive, paths, sha256, data, diskFloorBytes, List.of(), ClonePlaces.Reach.NOWHERE_ELSE);
    }

    static ArchiveJob of(Operation operation, Path archive, List<Path> paths, String sha256, StepContext context) {
        return new ArchiveJob(
                operation,
                archive,
                paths,
                sha256,
                context.places().data(),
                context.diskFloorBytes(),
                List.of(),
                StoredPaths.reach(context));
    }

    ArchiveJob with(List<Path> others) {
        return new ArchiveJob(operation, archive, paths, sha256, data, diskFloorBytes, others, reach);
    }

    /** The paths that go into the archive itself. */
    List<Path> archived() {
        return paths.stream().filter(path -> !trees.contains(path)).toList();
    }

    /** The paths of a job that extracts all but some entries. */
    static List<Path> into(Path directory, List<Path> omitted) {
        return Stream.concat(Stream.of(directory), omitted.stream().map(directory::resolve))
                .toList();
    }

    List<Path> omitted() {
        return paths.stream().skip(1).map(paths.get(0)::relativize).toList();
    }

    /** Encodes paths as URIs, which preserve their bytes in any locale. */
    List<String> arguments() {
        return Stream.concat(
                        Stream.of(
                                operation.name(),
                                sha256,
                                Long.toString(diskFloorBytes),
                                reach.name(),
                                Integer.toString(trees.size())),
                        Stream.of(List.of(archive, data), trees, paths)
                                .flatMap(List::stream)
                                .map(path -> path.toUri().toString()))
                .toList();
    }

    static ArchiveJob parse(String[] arguments) {
        List<Path> all = new ArrayList<>();
        for (int i = WORDS; i < arguments.length; i++) {
            all.add(Path.of(URI.create(arguments[i])));
        }
        int firstPath = 2 + Integer.parseInt(arguments[4]);
        return new ArchiveJob(
                Operation.valueOf(arguments[0]),
                all.get(0),
                all.subList(firstPath, all.size()),
                arguments[1],
                all.get(1),
                Long.parseLong(arguments[2]),
                all.subList(2, firstPath),
                ClonePlaces.Reach.valueOf(arguments[3]));
    }
}
