package dev.rota.agent.copy;

import com.google.common.collect.Iterables;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ProjectSetup;
import dev.rota.agent.action.configuration.ConfigurationPaths;
import dev.rota.agent.copy.SetupList.Item;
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

    /**
     * Copies the node's files to {@link #ENTRY} in a new directory, and writes their {@link SetupList} there.
     *
     * @param own the agent's files; the first is its configuration
     * @return the paths that were left out for their size
     */
    public static List<Path> capture(StepContext context, List<Path> own, Path directory, Deadline deadline)
            throws IOException, InterruptedException {
        Path tree = directory.resolve(ENTRY);
        DurableFiles.directories(tree);
        SetupList list = SetupSurvey.completed(SetupSurvey.ofRecipe(context, deadline), deadline)
                .with(Item.AGENT, List.of(own.get(0)));
        DataLayout places = context.places();
        List<Path> paths = new ArrayList<>(own);
        paths.addAll(List.of(
                places.testAccount(),
                places.role(),
                places.data().resolve(KnownCoordinators.FILE),
                places.data().resolve("discovered-" + context.recipe().name() + ".properties")));
        paths.addAll(list.paths(Item.FILE));
        paths.addAll(ConfigurationPaths.of(context, deadline));
        Path stateDirectory = Path.of(context.values().text("${state.dir}"));
        // Discovery needs a running product, so what it has written is needed too, such as a database's password.
        try (Stream<Path> state = Files.isDirectory(stateDirectory) ? Files.list(stateDirectory) : Stream.of()) {
            for (Path entry : state.toList()) {
                if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS) && Files.size(entry) <= MAX_BYTES) {
                    paths.add(entry);
                }
            }
        }
        List<Path> omitted = new ArrayList<>();

        if (context.isComposeService()) {
            ProjectSetup project = ProjectSetup.of(context, deadline);
            list = list.with(Item.DATA, project.data()).with(Item.VOLUME, project.volumes());
            for (Path path : project.files()) {
                (isSmall(path) ? paths : omitted).add(path);
            }
            for (Map.Entry<Path, String> record : project.records().entrySet()) {
                Files.writeString(mirror(record.getKey(), tree), record.getValue());
            }
        }
        copy(paths, tree);
        // A link in a container's mount means a path of that container.
        copy(context.isComposeService() ? List.of() : linkedFiles(tree), tree);
        // They stay empty, and keep their owners and modes.
        for (Path path :
                Iterables.concat(list.paths(Item.DATA), list.paths(Item.DIRECTORY), list.paths(Item.RELEASE))) {
            if (Files.isDirectory(path)) {
                var unused = mirror(path.resolve("any"), tree);
            }
        }
        // A container's ids are not the host's users, so a project's files keep their numbers.
        SetupList complete = context.isComposeService() ? list : SetupSurvey.withOwners(list, tree);
        Files.writeString(directory.resolve(SetupList.ENTRY), complete.text());
        return omitted;
    }

    private static void copy(List<Path> paths, Path tree) throws IOException {
        for (Path path : paths) {
            if (Files.exists(path) && Files.notExists(below(tree, path), LinkOption.NOFOLLOW_LINKS)) {
                FileTrees.copy(path.toRealPath(), mirror(path, tree), bytes -> {});
            } else if (Files.isDirectory(path)) {
                var unused = restore(path.toRealPath(), below(tree, path), (copy, existing) -> false);
            }
        }
    }

    /** The files in {@code /etc} that the copied links lead to. Debian keeps ejabberd's node name in one. */
    private static List<Path> linkedFiles(Path tree) throws IOException {
        List<Path> files = new ArrayList<>();
        FileTrees.visit(tree, (file, found) -> {
            Path link = Path.of("/").resolve(tree.relativize(file));
            if (found.isSymbolicLink()
                    && Files.isRegularFile(link)
                    && isRootsLink(link)
                    && link.toRealPath().startsWith("/etc")) {
                files.add(link.toRealPath());
            }
            return true;
        });
        return files;
    }

    /** The product's user must not choose which of root's files are copied. */
    private static boolean isRootsLink(Path link) throws IOException {
        return Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0);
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

    /** The place of a path in a tree. */
    public static Path below(Path tree, Path path) {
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
     * @param created the files that were missing, or were replaced
     * @param present the files that the host now has as in the setup
     * @param kept those that exist with another content
     */
    public record Outcome(List<Path> created, List<Path> present, List<Path> kept) {
        Outcome() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /** Decides about a file that differs from the copy. */
    public interface Conflicts {
        /** Whether the copy replaces the existing file. */
        boolean replaces(Path copy, Path existing) throws IOException;
    }

    /** Creates the files of a tree that the host lacks. */
    public static Outcome restore(Path tree, Path root, Conflicts conflicts) throws IOException {
        Outcome outcome = new Outcome();
        FileTrees.visit(tree, (file, found) -> {
            Path target = root.resolve(tree.relativize(file));
            boolean replaced = found.isRegularFile()
                    && Files.isRegularFile(target)
                    && Files.mismatch(file, target) >= 0
                    && conflicts.replaces(file, target);
            if (replaced || Files.notExists(target, LinkOption.NOFOLLOW_LINKS)) {
                Path partial = found.isDirectory() ? target : FileTrees.beside(target);
                Files.copy(file, partial, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                ExtendedAttributes.copy(file, partial);
                Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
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
