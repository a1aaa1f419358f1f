package dev.rota.agent.copy;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ProjectSetup;
import dev.rota.agent.action.configuration.ConfigurationPaths;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileTrees;
import dev.rota.file.DurableFiles;
import dev.rota.internal.KnownCoordinators;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files that a backup lacks and that an empty host needs: the agent's configuration and identity, the product's configuration, and
 * a Compose project. They are kept as a tree that mirrors their absolute paths, with owners and modes.
 */
public final class NodeSetup {
    /** Its name in a snapshot. */
    public static final String ENTRY = "setup";

    /** More is data, such as a library of media that is mounted read-only. */
    private static final long MAX_BYTES = 10 << 20;

    private static final int MAX_FILES = 2000;

    private NodeSetup() {}

    /** Copies the node's files into a new directory, and returns those that were left out for their size. */
    public static List<Path> capture(StepContext context, List<Path> own, Path tree, Deadline deadline)
            throws IOException, InterruptedException {
        DurableFiles.directories(tree);
        DataLayout places = context.places();
        List<Path> paths = new ArrayList<>(own);
        paths.addAll(List.of(
                places.testAccount(),
                places.role(),
                places.data().resolve(KnownCoordinators.FILE),
                places.data().resolve("discovered-" + context.recipe().name() + ".properties")));
        paths.addAll(ConfigurationPaths.of(context, deadline));
        Path stateDirectory = Path.of(context.values().text("${state.dir}"));
        // Discovery needs a running product, so what it has written is needed too, such as a database's password.

        try (Stream<Path> state = Files.isDirectory(stateDirectory) ? Files.list(stateDirectory) : Stream.of()) {
            for (Path entry : state.toList()) {
                if (Files.isRegularFile(entry) && Files.size(entry) <= MAX_BYTES) {
                    paths.add(entry);
                }
            }
        }
        List<Path> omitted = new ArrayList<>();

        if (context.isComposeService()) {
            ProjectSetup project = ProjectSetup.of(context, deadline);
            for (Path path : project.files()) {
                (isSmall(path) ? paths : omitted).add(path);
            }
            for (Map.Entry<Path, String> record : project.records().entrySet()) {
                Files.writeString(mirror(record.getKey(), tree), record.getValue());
            }
        }
        for (Path path : paths) {
            if (Files.exists(path) && Files.notExists(below(tree, path), LinkOption.NOFOLLOW_LINKS)) {
                FileTrees.copy(path.toRealPath(), mirror(path, tree), bytes -> {});
            } else if (Files.isDirectory(path)) {
                var unused = restore(path.toRealPath(), below(tree, path));
            }
        }
        return omitted;
    }

    private static boolean isSmall(Path path) throws IOException {
        long[] bytesAndFiles = {0, 0};
        if (Files.exists(path)) {
            FileTrees.visit(path.toRealPath(), (file, found) -> {
                bytesAndFiles[0] += found.size();
                return bytesAndFiles[0] <= MAX_BYTES && ++bytesAndFiles[1] <= MAX_FILES;
            });
        }
        return bytesAndFiles[0] <= MAX_BYTES && bytesAndFiles[1] <= MAX_FILES;
    }

    private static Path below(Path tree, Path path) {
        return tree.resolve(Path.of("/").relativize(path.toAbsolutePath().normalize()));
    }

    /** The place of a path in the tree, whose parents it creates like the real ones. */
    private static Path mirror(Path path, Path tree) throws IOException {
        Path parent = path.toAbsolutePath().normalize().getParent();
        if (parent != null && Files.notExists(below(tree, parent))) {
            Files.copy(parent, mirror(parent, tree), StandardCopyOption.COPY_ATTRIBUTES);
            ExtendedAttributes.copy(parent.toRealPath(), below(tree, parent));
        }
        return below(tree, path);
    }

    /**
     * What a restore has done.
     *
     * @param created the files that were missing
     * @param present the files that the host now has as in the setup
     * @param kept those that exist with another content
     */
    public record Outcome(List<Path> created, List<Path> present, List<Path> kept) {
        Outcome() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /** Creates the files of a tree that the host lacks. It overwrites none. */
    public static Outcome restore(Path tree, Path root) throws IOException {
        Outcome outcome = new Outcome();
        FileTrees.visit(tree, (file, found) -> {
            Path target = root.resolve(tree.relativize(file));
            if (Files.notExists(target, LinkOption.NOFOLLOW_LINKS)) {
                Path partial = found.isDirectory() ? target : FileTrees.beside(target);
                Files.copy(file, partial, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                ExtendedAttributes.copy(file, partial);
                Files.move(partial, target);
                outcome.created().add(target);
            }
            if (found.isRegularFile()) {
                (Files.isRegularFile(target) && Files.mismatch(file, target) < 0 ? outcome.present() : outcome.kept())
                        .add(target);
            }
            return true;
        });
        return outcome;
    }
}
