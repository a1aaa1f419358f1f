package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Backs up paths into a tar.zst or tar.gz, each under its file name, with a manifest inside and {@code <file>.sha256} beside it.
 * Succeeds only after reading the archive again and comparing it with the source data. To {@code ${backup.precopy}}, it stores the large
 * paths ahead of the backup.
 */
public final class ArchiveAction implements Action<Work.Archive> {
    static final String ZSTD = ".tar.zst";
    static final String GZIP = ".tar.gz";

    @Override
    public ActionResult perform(Work.Archive work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path to = Path.of(work.to()).toAbsolutePath();
        if (to.equals(task.context().places().precopy().toAbsolutePath())) {
            if (new RestoreLayout(task.context()).precedesBackup()) {
                task.output().accept(precopy(work, to, task) + "\n");
            }
            return ActionResult.at(task.context().clock().instant());
        }
        List<String> named = entries(work.paths());
        checkPaths(named, to);
        Path parent = to.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        FileTrees.sweep(to);
        List<Path> paths = distinct(named).stream().map(Path::of).toList();
        try {
            ArchiveJob.Result made = ArchiveRunner.run(
                    ArchiveJob.of(ArchiveJob.Operation.CREATE, to, paths, "", task.context())
                            .with(storedPaths(paths, to, task.context())),
                    task.progress());
            for (Bulk bulk : Bulk.of(to)) {
                Path part = bulk.beside(to);
                if (Files.isSymbolicLink(part)) {
                    task.output()
                            .accept("files are cloned to " + Files.readSymbolicLink(part)
                                    + ", which does not protect them from the loss of their disk\n");
                }
            }
            return ActionResult.at(
                    task.context().clock().instant(), BackupVerifier.facts(to, made.sha256(), made.files()));
        } finally {
            FileTrees.sweep(to); // A killed worker leaves its partial archive behind.
        }
    }

    /** Stored trees are found again, and their clones kept, only directly in a backup's directory. */
    private static List<Path> storedPaths(List<Path> paths, Path archive, StepContext context) throws IOException {
        Path backups = context.places().backups().toAbsolutePath();
        boolean isInABackup = archive.normalize().startsWith(backups)
                && archive.normalize().getNameCount() == backups.getNameCount() + 3;
        return isInABackup ? StoredPaths.among(paths, paths, context) : List.of();
    }

    /** Returns what happened. A failure only makes the outage longer, except for an unreadable file, which would fail the backup too. */
    private static String precopy(Work.Archive work, Path directory, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        List<String> named = entries(work.paths());
        checkPaths(named, directory);
        List<Path> paths = distinct(named).stream().map(Path::of).toList();
        List<Path> stored = StoredPaths.among(paths, paths, task.context());
        if (stored.isEmpty()) {
            return "too little of the data can be archived before the stop";
        }
        DurableFiles.directories(task.context().places().backups(), DataLayout.BACKUPS_OF_A_HOP);
        ArchiveJob job = ArchiveJob.of(ArchiveJob.Operation.PRECOPY, directory, paths, "", task.context());
        try {
            return ArchiveRunner.run(job.with(stored), task.progress()).files() + " files are archived before the stop";
        } catch (ActionFailure | IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedException(e.toString());
            }
            FileTrees.delete(directory);
            if (e instanceof ActionFailure failure && failure.code() == StepCode.BAD_PATH) {
                throw failure;
            }
            return "warning: the files will be archived after the stop: " + e.getMessage();
        }
    }

    @Override
    public List<String> preview(Work.Archive work) {
        return List.of("archive " + String.join(" ", work.paths()), "to " + work.to());
    }

    /** Replaces each {@code DIRECTORY/*} by the entries of that directory. */
    public static List<String> entries(List<String> paths) throws IOException {
        List<String> all = new ArrayList<>();
        for (String path : paths) {
            if (path.startsWith("/") && path.endsWith("/*")) {
                try (Stream<Path> entries = Files.list(Path.of(path).resolveSibling(""))) {
                    entries.filter(entry -> !BackupSource.isReplacedData(entry))
                            .map(Path::toString)
                            .sorted()
                            .forEach(all::add);
                }
            } else {
                all.add(path);
            }
        }
        return all;
    }

    /** Normalizes the paths and removes duplicates, because two parameters may name the same path. */
    public static Set<String> distinct(List<String> paths) {
        return paths.stream()
                .map(path -> Path.of(path).toAbsolutePath().normalize().toString())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Fails if the paths cannot be stored together in one archive at or below {@code to}. */
    public static void checkPaths(List<String> paths, Path to) throws ActionFailure, IOException {
        for (String text : paths) {
            if (!text.startsWith("/")) { // An empty path would mean the agent's working directory.
                throw new ActionFailure(
                        StepCode.BAD_PATH, "'" + text + "' cannot be archived: the path must be absolute");
            }
        }
        Set<String> names = new HashSet<>();
        for (String text : distinct(paths)) {
            Path path = Path.of(text);
            if (!Files.exists(path)) {
                throw new ActionFailure(StepCode.BAD_PATH, "cannot archive " + path + ": it does not exist");
            }
            if (path.getFileName() == null || !names.add(path.getFileName().toString())) {
                throw new ActionFailure(
                        StepCode.BAD_PATH,
                        "two paths of the archive end in " + path.getFileName() + "; archive them separately");
            }
            if (FileTrees.realPath(to).startsWith(path.toRealPath())) {
                throw new ActionFailure(StepCode.BAD_PATH, "the archive " + to + " would be inside " + path);
            }
        }
    }

    /** The file next to an archive that holds its digest, in {@code sha256sum} format. */
    static Path sidecar(Path archive) {
        return archive.resolveSibling(archive.getFileName() + ".sha256");
    }
}
