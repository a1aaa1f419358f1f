package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.contract.protocol.BackupResult;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Locates a backup by its recorded digest and verifies it by the rules of the restore. Thread-safe. */
public final class BackupVerifier {
    static final String SIDECAR = ".sha256";
    /** Beside an archive that was made from a copy: the digest of the original, by which the journal knows the backup. */
    static final String COPY_OF = ".copy-of";

    private final Path data;

    /** The latest result. A rollback verifies before the stop and again during it; the second time, comparing the digest is enough. */
    private volatile Verified latest = new Verified("", List.of(), 0);

    private record Verified(String sha256, List<Bulk> bulks, long files) {}

    public BackupVerifier(Path data) {
        this.data = data;
    }

    /**
     * Verifies a backup by reading all of it.
     *
     * @param directory the node's backup directory for the hop
     * @param sha256 the digest recorded when the archive was created
     * @return the archive's facts, as {@link ArchiveAction} reported them
     * @throws ActionFailure BACKUP_MISSING, BACKUP_CHANGED or BACKUP_UNREADABLE
     */
    public SortedMap<String, String> verify(Path directory, String sha256, Progress progress)
            throws IOException, ActionFailure, InterruptedException {
        Path archive = Optional.ofNullable(archives(directory).get(sha256))
                .orElseThrow(() -> new ActionFailure(
                        StepCode.BACKUP_MISSING,
                        "there is no backup with SHA-256 " + sha256 + " in " + directory
                                + "; a restore needs the archive and its .sha256 file"));
        String actual = digest(archive);
        Verified known = latest;
        List<Bulk> bulks = Bulk.of(archive);
        if (known.sha256().equals(actual) && known.bulks().equals(bulks)) {
            ArchiveRunner.run(
                    new ArchiveJob(ArchiveJob.Operation.COMPARE_DIGEST, archive, List.of(), actual, data, 0), progress);
        } else {
            ArchiveJob.Result result = ArchiveRunner.run(
                    new ArchiveJob(ArchiveJob.Operation.VERIFY, archive, List.of(), actual, data, 0), progress);
            known = new Verified(actual, bulks, result.files());
            latest = known;
        }
        return facts(archive, sha256, known.files());
    }

    static SortedMap<String, String> facts(Path archive, String sha256, long files) throws IOException {
        SortedMap<String, String> facts = new TreeMap<>();
        facts.put("backup.path", archive.toString());
        facts.put(BackupResult.SHA256, sha256);
        facts.put(BackupResult.BYTES, Long.toString(Bulk.sizeWith(archive)));
        facts.put("backup.files", Long.toString(files));
        facts.put("backup.verified", "true");
        return facts;
    }

    /** The digest in an archive's digest file. */
    static String digest(Path archive) throws IOException {
        return DurableFiles.readText(ArchiveAction.sidecar(archive)).orElse("").split("\\s", 2)[0];
    }

    static Optional<String> original(Path archive) throws IOException {
        return DurableFiles.readText(archive.resolveSibling(archive.getFileName() + COPY_OF))
                .map(String::strip);
    }

    /** The archives in a directory, by the digest that they had when the backup was made. */
    public static SortedMap<String, Path> archives(Path directory) throws IOException {
        SortedMap<String, Path> archives = new TreeMap<>();
        try (DirectoryStream<Path> sidecars = Files.newDirectoryStream(directory, "*" + SIDECAR)) {
            for (Path sidecar : sidecars) {
                String name = String.valueOf(sidecar.getFileName());
                Path archive = sidecar.resolveSibling(name.substring(0, name.length() - SIDECAR.length()));
                if (Files.isRegularFile(archive)) {
                    archives.put(original(archive).orElse(digest(archive)), archive);
                }
            }
            return archives;
        } catch (NoSuchFileException | NotDirectoryException e) {
            return archives;
        }
    }
}
