package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.archive.ArchiveJob.Result;
import dev.rota.agent.file.Digests;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.DurableFiles;
import dev.rota.agent.file.FileTrees;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.ArchiveFormat;
import dev.rota.archive.ArchiveReader;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.archive.ZstdLibrary;
import dev.rota.contract.StepCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.function.IOSupplier;

/** Performs one archive job in the current process. */
final class ArchiveOperations {
    private final ArchiveJob job;
    private final Path archive;
    private final ArchiveJob.Listener listener;
    private final boolean parallel;

    ArchiveOperations(ArchiveJob job, ArchiveJob.Listener listener, boolean parallel) {
        this.job = job;
        this.archive = job.archive();
        this.listener = listener;
        this.parallel = parallel;
    }

    Result run() throws ActionFailure, IOException, InterruptedException {
        try {
            return switch (job.operation()) {
                case CREATE -> create();
                case VERIFY -> withDigestCheck(() -> verify(archive), StepCode.BACKUP_CHANGED);
                case COMPARE_DIGEST -> compareDigest();
                case MEASURE -> measure();
                case RESTORE -> withDigestCheck(() -> extract(true), StepCode.DIGEST_MISMATCH);
                case UNPACK -> new Result("", extract(false));
            };
        } catch (BadArchiveException e) {
            throw switch (job.operation()) {
                case UNPACK ->
                    new ActionFailure(StepCode.BAD_ARCHIVE, name() + " cannot be unpacked: " + e.getMessage());
                case RESTORE -> unrestorable(StepCode.BAD_ARCHIVE, e);
                case CREATE, VERIFY, COMPARE_DIGEST, MEASURE -> unrestorable(StepCode.BACKUP_UNREADABLE, e);
            };
        } catch (ArchiveWriter.ShrunkException e) {
            throw new ActionFailure(StepCode.CHANGED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            if (DiskSpace.isFull(e)) {
                throw new ActionFailure(StepCode.DISK_FULL, name() + ": " + e.getMessage());
            }
            throw e;
        }
    }

    private ActionFailure unrestorable(StepCode code, BadArchiveException cause) {
        return new ActionFailure(code, "backup " + archive + " cannot be restored: " + cause.getMessage());
    }

    private Result create() throws IOException, InterruptedException {
        Path fresh = FileTrees.beside(archive);
        try {
            write(fresh);
            Future<String> synced = inBackground(() -> {
                DurableFiles.sync(fresh);
                return Digests.of(fresh);
            });
            long files = verify(fresh);
            String sha256 = await(synced);
            DurableFiles.write(ArchiveAction.sidecar(archive), sha256 + "  " + name() + "\n");
            FileTrees.replace(fresh, archive);
            return new Result(sha256, files);
        } finally {
            FileTrees.delete(fresh);
        }
    }

    private void write(Path fresh) throws IOException, InterruptedException {
        boolean zstd = name().endsWith(ArchiveAction.ZSTD);
        if (zstd) {
            ZstdLibrary.load(job.data());
        }
        BackupSource source = new BackupSource(job.paths());
        long total = 0;
        for (Path path : job.paths()) {
            total += source.size(path);
        }
        listener.start("archiving " + name(), total);
        DiskSpace space = new DiskSpace(archive, job.diskFloorBytes());
        FileTrees.Progress progress = bytes -> {
            space.use(bytes);
            listener.add(bytes);
        };
        try (OutputStream file = Files.newOutputStream(fresh, StandardOpenOption.CREATE_NEW);
                OutputStream compressed =
                        zstd ? ArchiveWriter.zstd(file, parallel) : new GZIPOutputStream(file, Digests.BUFFER);
                ArchiveWriter writer = new ArchiveWriter(compressed, FileTrees.beside(archive), progress)) {
            for (Path path : job.paths()) {
                writer.add(path, source);
            }
            writer.addManifest();
        }
    }

    private long verify(Path file) throws IOException {
        ManifestCheck check = new ManifestCheck();
        read("verifying ", file, EntryRules.ofBackup(check));
        return check.finish();
    }

    private long extract(boolean backup) throws IOException {
        Extractor extractor = new Extractor(job.paths().get(0), job.diskFloorBytes(), backup);
        if (backup) {
            readSelected("restoring ", extractor);
        } else {
            read("unpacking ", archive, EntryRules.ofRelease(extractor));
        }
        return extractor.finish();
    }

    private Result measure() throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        readSelected("measuring ", (entry, content) -> {
            long bytes = entry.kind() == ArchiveEntry.Kind.DIRECTORY
                    ? 1
                    : content.transferTo(OutputStream.nullOutputStream());
            sizes.merge(entry.name().toPath().getName(0), BackupSource.blocks(bytes), Long::sum);
        });
        return new Result("", 0, sizes);
    }

    private void readSelected(String verb, EntrySink sink) throws IOException {
        EntrySelection selection = new EntrySelection(sink, job.omitted());
        read(verb, archive, EntryRules.ofBackup(selection));
        Optional<EntrySink> again = selection.secondPass();
        if (again.isPresent()) {
            read(verb + "hard links of ", archive, EntryRules.ofBackup(again.get()));
        }
    }

    private void read(String verb, Path file, EntryRules rules) throws IOException {
        if (ArchiveFormat.of(file) == ArchiveFormat.TAR_ZSTD) {
            ZstdLibrary.load(job.data());
        }
        listener.start(verb + name(), Files.size(file));
        ArchiveReader.read(file, rules, listener::add);
    }

    private Result compareDigest() throws IOException, ActionFailure {
        listener.start("verifying " + name(), Files.size(archive));
        requireDigest(Digests.of(archive, listener::add), StepCode.BACKUP_CHANGED);
        return new Result(job.sha256(), 0);
    }

    /** Hashes the archive during a pass that counts its files. A wrong digest explains any damage that the pass finds. */
    private Result withDigestCheck(IOSupplier<Long> pass, StepCode mismatch)
            throws IOException, ActionFailure, InterruptedException {
        Future<String> digest = inBackground(() -> Digests.of(archive));
        try {
            long files = pass.get();
            requireDigest(await(digest), mismatch);
            return new Result(job.sha256(), files);
        } catch (BadArchiveException e) {
            requireDigest(await(digest), mismatch);
            throw e;
        }
    }

    private void requireDigest(String found, StepCode mismatch) throws ActionFailure {
        if (!found.equals(job.sha256())) {
            throw new ActionFailure(
                    mismatch, "backup " + archive + ": expected SHA-256 " + job.sha256() + ", found " + found);
        }
    }

    private String name() {
        return RawPath.of(archive.getFileName()).toString();
    }

    private static Future<String> inBackground(Callable<String> work) {
        FutureTask<String> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "archive-digest");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static String await(Future<String> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
