package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.file.Digests;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.DurableFiles;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.StepCode;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Backs up paths into a tar.gz, each under its file name, with a manifest inside and {@code <file>.sha256} beside it.
 * Succeeds only after reading the archive again and comparing it with the source data.
 */
public final class ArchiveAction implements Action<Work.Archive> {
    @Override
    public ActionResult perform(Work.Archive work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path to = Path.of(work.to()).toAbsolutePath();
        checkPaths(work.paths(), to);
        Path parent = to.getParent();
        if (parent != null) {
            Files.createDirectories(parent);
        }
        FileTrees.sweep(to);
        Path fresh = FileTrees.beside(to);
        Path list = FileTrees.beside(to);
        try (Manifest manifest = new Manifest(list)) {
            write(work, fresh, manifest, task.context().space(to));
            DurableFiles.sync(fresh);
            String digest = verify(fresh, manifest, list);
            DurableFiles.write(sidecar(to), digest + "  " + to.getFileName() + "\n");
            FileTrees.replace(fresh, to);
            DurableFiles.syncParent(to);
            Map<String, String> facts = BackupVerifier.facts(to, digest, manifest.files());
            return ActionResult.at(task.context().clock().instant(), facts);
        } catch (IOException e) {
            if (DiskSpace.isFull(e)) {
                throw new ActionFailure(StepCode.DISK_FULL, "archiving to " + to + ": " + e.getMessage());
            }
            throw e;
        } finally {
            FileTrees.delete(fresh);
            FileTrees.delete(list);
        }
    }

    @Override
    public List<String> preview(Work.Archive work) {
        return List.of("archive " + String.join(" ", work.paths()), "to " + work.to());
    }

    /** A parameter may name what another one names too. */
    public static Set<String> distinct(List<String> paths) {
        return paths.stream()
                .map(path -> Path.of(path).toAbsolutePath().normalize().toString())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Fails where these cannot be in one archive at or below that place. */
    public static void checkPaths(List<String> paths, Path to) throws ActionFailure, IOException {
        for (String text : paths) {
            if (!text.startsWith("/")) { // an empty one would be the agent's own directory
                throw new ActionFailure(
                        StepCode.BAD_PATH, "'" + text + "' is no path to archive: it must begin with /");
            }
        }
        Set<String> names = new HashSet<>();
        for (String text : distinct(paths)) {
            Path path = Path.of(text);
            if (!Files.exists(path)) {
                throw new ActionFailure(StepCode.BAD_PATH, path + " is not there to be archived");
            }
            if (path.getFileName() == null || !names.add(path.getFileName().toString())) {
                throw new ActionFailure(
                        StepCode.BAD_PATH,
                        "two paths of the archive end in " + path.getFileName() + "; archive them apart");
            }
            if (to.toFile().getCanonicalFile().toPath().startsWith(path.toRealPath())) {
                throw new ActionFailure(StepCode.BAD_PATH, "the archive " + to + " would be inside " + path);
            }
        }
    }

    private static void write(Work.Archive work, Path fresh, Manifest manifest, DiskSpace space)
            throws IOException, ActionFailure {
        try (ArchiveWriter writer = new ArchiveWriter(fresh, space, manifest)) {
            for (String text : distinct(work.paths())) {
                Path path = Path.of(text);
                writer.add(path, String.valueOf(path.getFileName()));
            }
            writer.addManifest();
        }
    }

    /** Reads the archive back, lists what is in it, and compares the lists; returns the archive's SHA-256. */
    private static String verify(Path archive, Manifest written, Path list) throws IOException, ActionFailure {
        Path again = list.resolveSibling(list.getFileName() + "-read");
        ArchiveContent content = ArchiveContent.read(archive, again);
        if (!content.list().equals(Digests.of(list)) || !content.entries().equals(written.digest())) {
            throw new ActionFailure(
                    StepCode.BACKUP_UNREADABLE, "the archive differs from what was archived when it is read back");
        }
        return Digests.of(archive);
    }

    /** The file beside an archive that holds its digest, in the form of {@code sha256sum}. */
    static Path sidecar(Path archive) {
        return archive.resolveSibling(archive.getFileName() + ".sha256");
    }
}
