package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.file.ExtendedAttributes;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.Holes;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the directory of a backup into a tree of plain files, and back. A compressed archive changes throughout when one file in it
 * does, so restic could not recognize what it already has.
 */
public final class ArchiveTrees {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveTrees.class);

    /** In a tree: one directory for each archive, named like it. */
    public static final String ARCHIVES = "archives";
    /** In a tree: the other files of the backup's directory. */
    public static final String FILES = "files";
    /** Where a restore unpacks. */
    private static final String SCRATCH = "restored";

    private final Path data;
    private final long diskFloorBytes;
    private final Progress progress;

    public ArchiveTrees(Path data, long diskFloorBytes, Progress progress) {
        this.data = data;
        this.diskFloorBytes = diskFloorBytes;
        this.progress = progress;
    }

    /** Unpacks and verifies the archives into an empty directory, and adds the other files. */
    public void unpack(Path backup, Path tree) throws ActionFailure, IOException, InterruptedException {
        Path files = Files.createDirectory(tree.resolve(FILES));
        Set<Path> archives = Set.copyOf(BackupVerifier.archives(backup).values());
        for (Path archive : archives) {
            String sha256 = BackupVerifier.digest(archive);
            Path into = Files.createDirectories(tree.resolve(ARCHIVES).resolve(name(archive)));
            ArchiveJob.Result unpacked = ArchiveRunner.run(
                    new ArchiveJob(ArchiveJob.Operation.RESTORE, archive, List.of(into), sha256, data, diskFloorBytes),
                    progress);
            Holes.markAll(into);
            unpacked.attributes().notes().forEach(note -> LOG.warn("in the copy of {}, {}", archive, note));
            Files.writeString(
                    files.resolve(name(archive) + BackupVerifier.COPY_OF),
                    BackupVerifier.original(archive).orElse(sha256) + "\n");
        }
        for (Path entry : FileTrees.entries(backup)) {
            if (!name(entry).equals(SCRATCH)
                    && archives.stream().noneMatch(archive -> name(entry).startsWith(name(archive)))) {
                FileTrees.copy(entry, files.resolve(name(entry)), bytes -> {});
            }
        }
    }

    /** Makes the backup's directory from a tree, which it uses up. What the directory had is kept, as NAME.damaged. */
    public void pack(Path tree, Path backup) throws ActionFailure, IOException, InterruptedException {
        Path made = tree.resolve(FILES);
        for (Path content : FileTrees.entries(tree.resolve(ARCHIVES))) {
            Path manifest = content.resolve(Manifest.NAME);
            boolean recorded = Files.exists(manifest)
                    && Manifest.tellsOfAttributes(
                            ExtendedAttributes.of(manifest).values());
            // The new archive gets its own.
            Files.deleteIfExists(manifest);
            ArchiveRunner.run(
                    new ArchiveJob(
                            recorded ? ArchiveJob.Operation.CREATE : ArchiveJob.Operation.CREATE_UNRECORDED,
                            made.resolve(name(content)),
                            FileTrees.entries(content),
                            "",
                            data,
                            diskFloorBytes),
                    progress);
            FileTrees.delete(content);
        }
        for (Path old : FileTrees.entries(backup)) {
            if (!name(old).endsWith(".damaged") && !name(old).equals(SCRATCH)) {
                Path aside = old.resolveSibling(name(old) + ".damaged");
                FileTrees.delete(aside);
                Files.move(old, aside);
            }
        }
        // A digest file makes its archive count, so those come last.
        for (Path entry : FileTrees.entries(made).stream()
                .sorted(Comparator.comparing(file -> name(file).endsWith(BackupVerifier.SIDECAR)))
                .toList()) {
            DurableFiles.move(entry, backup.resolve(name(entry)));
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
