package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.Digests;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.DurableFiles;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.StepCode;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores a backup archive after verifying its digest. Extracts everything next to its destination first, then
 * replaces each path. If a destination is a symbolic link, replaces the link's target.
 */
public final class RestoreAction implements Action<Work.Restore> {
    @Override
    public ActionResult perform(Work.Restore work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path from = Path.of(work.from());
        Path to = Path.of(work.to());
        checkDigest(from);
        makeRoom(to, task.context().user());
        Path place = to.toRealPath().resolve("restore");
        FileTrees.sweep(place);
        Path fresh = FileTrees.beside(place);
        try {
            DurableFiles.directory(fresh);
            ArchiveReader.extract(from, Extractor.ofBackup(fresh, task.context().space(to)), RunAs.agentIsRoot());
            FileSystemSync.sync(fresh);
            for (Path entry : entries(fresh)) {
                putBack(entry, to.resolve(entry.getFileName()));
            }
            DurableFiles.sync(to);
        } catch (IOException e) {
            if (DiskSpace.isFull(e)) {
                throw new ActionFailure(StepCode.DISK_FULL, "restoring " + from + ": " + e.getMessage());
            }
            throw e;
        } finally {
            FileTrees.delete(fresh);
        }
        return ActionResult.at(task.context().clock().instant());
    }

    @Override
    public List<String> preview(Work.Restore work) {
        return List.of("restore " + work.from(), "to " + work.to());
    }

    /** What was out of others' sight where it was saved stays so, but the recipe's commands get at it. */
    private static void makeRoom(Path to, RunAs user) throws IOException {
        if (Files.isDirectory(to)) {
            return;
        }
        Files.createDirectories(to.toAbsolutePath().resolveSibling(""));
        DurableFiles.directory(to);
        Optional<RunAs.Ids> owner = user.ids();
        if (owner.isPresent()) {
            FileTrees.chown(to, owner.get().uid(), owner.get().gid());
        }
    }

    private static void checkDigest(Path from) throws IOException, ActionFailure {
        if (!Files.isRegularFile(from)) {
            throw new ActionFailure(StepCode.BAD_PATH, "backup " + from + " is not there");
        }
        Path sidecar = ArchiveAction.sidecar(from);
        String expected = DurableFiles.readText(sidecar)
                .orElseThrow(
                        () -> new ActionFailure(StepCode.BAD_PATH, "backup " + from + " has no digest file " + sidecar))
                .split("\\s", 2)[0];
        String found = Digests.of(from);
        if (!found.equals(expected)) {
            throw new ActionFailure(
                    StepCode.DIGEST_MISMATCH, "backup " + from + " has SHA-256 " + found + " instead of " + expected);
        }
    }

    private static List<Path> entries(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path entry : stream) {
                if (!entry.endsWith(Manifest.NAME)) {
                    entries.add(entry);
                }
            }
        }
        return entries;
    }

    private static void putBack(Path saved, Path place) throws IOException {
        if (Files.isSymbolicLink(place) && !Files.isSymbolicLink(saved) && Files.exists(place)) {
            Path real = place.toRealPath();
            // renaming works only inside one file system, and the link may lead to another
            Path beside = FileTrees.beside(real);
            FileTrees.copy(saved, beside, bytes -> {});
            FileTrees.replace(beside, real);
        } else {
            FileTrees.replace(saved, place);
        }
    }
}
