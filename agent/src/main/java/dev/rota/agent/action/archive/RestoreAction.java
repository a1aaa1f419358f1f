package dev.rota.agent.action.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.DurableFiles;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.StepCode;
import dev.rota.contract.Work;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores a backup archive. Extracts everything next to its destination and checks the digest, and only then
 * replaces each path. If a destination is a symbolic link, replaces the link's target.
 */
public final class RestoreAction implements Action<Work.Restore> {
    private static final String STAGING = "restore";

    @Override
    public ActionResult perform(Work.Restore work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Path from = locate(work.from());
        Path to = Path.of(work.to()).toAbsolutePath();
        String sha256 = recordedDigest(from);
        makeRoom(to, task.context().user());
        Path place = to.resolve(STAGING);
        FileTrees.sweep(place);
        Path fresh = FileTrees.beside(place);
        try {
            DurableFiles.directory(fresh);
            ArchiveRunner.run(
                    ArchiveJob.of(ArchiveJob.Operation.RESTORE, from, List.of(fresh), sha256, task.context()),
                    task.progress());
            FileSystemSync.sync(fresh);
            for (Path entry : entries(fresh)) {
                replace(entry, to.resolve(entry.getFileName()));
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

    /** Creates a missing destination as a private directory of the recipe's user, so that restored files are not exposed to other users. */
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

    /** Another revision of the recipe may have made the backup with the other compression. */
    private static Path locate(String name) {
        String stem = name.replaceFirst("\\.tar\\.(zst|gz)$", "");
        return Stream.of(name, stem + ArchiveAction.ZSTD, stem + ArchiveAction.GZIP)
                .map(Path::of)
                .filter(FileTrees::exists)
                .findFirst()
                .orElse(Path.of(name));
    }

    private static String recordedDigest(Path from) throws IOException, ActionFailure {
        if (!Files.isRegularFile(from)) {
            throw new ActionFailure(StepCode.BAD_PATH, "backup " + from + " does not exist");
        }
        Path sidecar = ArchiveAction.sidecar(from);
        return DurableFiles.readText(sidecar)
                .orElseThrow(
                        () -> new ActionFailure(StepCode.BAD_PATH, "backup " + from + " has no digest file " + sidecar))
                .split("\\s", 2)[0];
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

    private static void replace(Path saved, Path place) throws IOException, InterruptedException {
        boolean throughLink = Files.isSymbolicLink(place) && !Files.isSymbolicLink(saved) && Files.exists(place);
        Path target = throughLink ? place.toRealPath() : place;
        Path beside = FileTrees.beside(target);
        try {
            // Moving a directory to another parent needs write permission on it.
            boolean readOnly = Files.isDirectory(saved, NOFOLLOW_LINKS) && !Files.isWritable(saved);
            int mode = FileModes.of(saved);
            if (readOnly) {
                FileModes.set(saved, mode | 0200);
            }
            try {
                Files.move(saved, beside, StandardCopyOption.ATOMIC_MOVE);
            } catch (AtomicMoveNotSupportedException otherFileSystem) {
                FileTrees.copy(saved, beside, bytes -> {});
                FileSystemSync.sync(place);
            }
            if (readOnly) {
                FileModes.set(beside, mode);
            }
            FileTrees.replace(beside, target);
        } finally {
            FileTrees.delete(beside);
        }
        // Sweeping that name would delete the entries that are still to come.
        if (!target.endsWith(STAGING)) {
            FileTrees.sweep(target);
        }
    }
}
