package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.archive.ArchiveJob.Result;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.JnaLibrary;
import dev.rota.archive.ArchiveEntry;
import dev.rota.archive.ArchiveFormat;
import dev.rota.archive.ArchiveReader;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.EntryRules;
import dev.rota.archive.EntrySink;
import dev.rota.archive.RawPath;
import dev.rota.archive.ZstdLibrary;
import dev.rota.contract.protocol.StepCode;
import dev.rota.file.Digests;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.IOSupplier;

/** Performs one archive job in the current process. */
final class ArchiveOperations {
    /** The entry of a Compose backup that lists its mounts. */
    static final String MOUNT_LIST = "mounts.txt";

    /** Less is archived without a worker, and the backup stays one file. */
    private static final long MIN_PRECOPY_BYTES = 2 << 20;

    /** Far more than the resolution of file times and the duration of a write. It also leaves out files that are in constant use. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final ArchiveJob job;
    private final Path archive;
    private final ArchiveJob.Listener listener;
    private final boolean parallel;
    private boolean attributesRecorded;

    ArchiveOperations(ArchiveJob job, ArchiveJob.Listener listener, boolean parallel) {
        this.job = job;
        this.archive = job.archive();
        this.listener = listener;
        this.parallel = parallel;
    }

    Result run() throws ActionFailure, IOException, InterruptedException {
        JnaLibrary.locate(job.data());
        try {
            return switch (job.operation()) {
                case PRECOPY -> precopy(Instant.now().minus(SETTLING), MIN_PRECOPY_BYTES);
                case CREATE, CREATE_UNRECORDED -> create();
                case VERIFY -> verify();
                case COMPARE_DIGEST -> compareDigest();
                case MEASURE -> measure();
                case RESTORE -> restore();
                case UNPACK -> unpack();
            };
        } catch (BadArchiveException e) {
            throw switch (job.operation()) {
                case UNPACK ->
                    new ActionFailure(StepCode.BAD_ARCHIVE, name() + " cannot be unpacked: " + e.getMessage());
                case RESTORE -> unrestorable(StepCode.BAD_ARCHIVE, e);
                case PRECOPY, CREATE, CREATE_UNRECORDED, VERIFY, COMPARE_DIGEST, MEASURE ->
                    unrestorable(StepCode.BACKUP_UNREADABLE, e);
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

    /** Whether all paths are in the agent's data directory, where only the recipe's earlier actions have written. */
    private boolean onlyOwnFiles() throws IOException {
        for (Path path : job.paths()) {
            if (!path.toRealPath().startsWith(job.data().toRealPath())) {
                return false;
            }
        }
        return true;
    }

    /** Makes a {@link Precopy} in its empty directory. The result has no files if there are too few bytes to copy. */
    Result precopy(Instant settled, long minBytes) throws IOException, InterruptedException, ActionFailure {
        boolean own = onlyOwnFiles();
        PrecopyWriter files = new PrecopyWriter(job.paths(), own ? Instant.now() : settled, own);
        if (files.bytes() < minBytes) {
            return new Result("", 0);
        }
        Sizes sizes = sizes(new BackupSource(job.paths()));
        if (!fits(sizes.total() + sizes.restoredHere())) {
            throw new ActionFailure(StepCode.DISK_FULL, "the disk of " + job.data() + " has too little room");
        }
        Path indexFile = job.precopy().resolve(Precopy.INDEX);
        try (DataOutputStream index =
                new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(indexFile)))) {
            // One thread leaves the other processors to the product.
            write(archive, files.bytes(), false, writer -> files.write(writer, index));
        }
        Result made = readBack(archive);
        Precopy.seal(job.precopy(), made.sha256());
        return made;
    }

    private Result create() throws IOException, InterruptedException {
        BackupSource source = new BackupSource(job.paths());
        Sizes sizes = sizes(source);
        Optional<Precopy> precopy = usablePrecopy(source, sizes);
        Path fresh = FileTrees.beside(archive);
        try {
            write(fresh, sizes.total() - precopy.map(Precopy::unchangedBytes).orElse(0L), parallel, writer -> {
                source.visitEntries(job.paths(), (file, name, found) -> {
                    if (precopy.isEmpty() || !precopy.get().use(file, name, found)) {
                        writer.addFound(file, name, found);
                    }
                });
                if (precopy.isPresent()) {
                    precopy.get().addList(writer);
                }
            });
            Result made = readBack(fresh);
            List<Bulk> earlier = new ArrayList<>(Bulk.of(archive));
            if (precopy.isPresent()) {
                earlier.remove(precopy.get().placeBeside(archive));
            }
            DurableFiles.write(ArchiveAction.sidecar(archive), made.sha256() + "  " + name() + "\n");
            FileTrees.replace(fresh, archive);
            for (Bulk bulk : earlier) {
                Files.delete(bulk.beside(archive));
            }
            return made;
        } finally {
            FileTrees.delete(fresh);
        }
    }

    /** The room check has counted each file once, so outdated copies must not take the room of the backup or its restore. */
    private Optional<Precopy> usablePrecopy(BackupSource source, Sizes sizes) throws IOException {
        Optional<Precopy> precopy = Precopy.open(job.precopy(), source, job.paths());
        if (precopy.isEmpty()
                || (precopy.get().hasOutdatedCopies()
                        && !fits(sizes.total() - precopy.get().unchangedBytes() + sizes.restoredHere()))) {
            FileTrees.delete(job.precopy());
            return Optional.empty();
        }
        return precopy.filter(copies -> copies.unchangedBytes() > 0);
    }

    /** The bytes of the paths, and of those on the archive's file system. */
    private record Sizes(long total, long restoredHere) {}

    private Sizes sizes(BackupSource source) throws IOException, InterruptedException {
        long total = 0;
        long here = 0;
        for (Path path : job.paths()) {
            long bytes = source.size(path);
            total += bytes;
            here += RoomEstimate.fileSystem(path).equals(RoomEstimate.fileSystem(archive)) ? bytes : 0;
        }
        return new Sizes(total, here);
    }

    private boolean fits(long bytes) throws IOException {
        return DiskSpace.free(archive) - job.diskFloorBytes() >= bytes;
    }

    private void write(Path to, long bytes, boolean threads, IOConsumer<ArchiveWriter> entries) throws IOException {
        boolean zstd = name().endsWith(ArchiveAction.ZSTD);
        if (zstd) {
            ZstdLibrary.load(job.data());
        }
        listener.start("archiving " + name(), bytes);
        DiskSpace space = new DiskSpace(archive, job.diskFloorBytes());
        FileTrees.Progress progress = written -> {
            space.use(written);
            listener.add(written);
        };
        try (OutputStream file = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW);
                OutputStream compressed =
                        zstd ? ArchiveWriter.zstd(file, threads) : new GZIPOutputStream(file, Digests.BUFFER);
                ArchiveWriter writer = new ArchiveWriter(compressed, FileTrees.beside(archive), progress)) {
            entries.accept(writer);
            writer.addManifest(job.operation() != ArchiveJob.Operation.CREATE_UNRECORDED);
        }
    }

    /** Syncs, hashes and verifies a new archive. */
    private Result readBack(Path file) throws IOException, InterruptedException {
        Future<String> synced = inBackground(() -> {
            DurableFiles.sync(file);
            return Digests.of(file);
        });
        long files = verify(file, new ManifestCheck());
        return new Result(await(synced), files);
    }

    /** The bulk was read back when it was made, so its digest proves it. */
    private Result verify() throws IOException, ActionFailure, InterruptedException {
        ManifestCheck check = new ManifestCheck();
        Result verified = withDigestCheck(() -> verify(archive, check), StepCode.BACKUP_CHANGED);
        if (check.bulk().isPresent()) {
            compareDigest(check.bulk().get());
        }
        return verified;
    }

    private long verify(Path file, ManifestCheck check) throws IOException {
        read("verifying ", file, EntryRules.ofBackup(check));
        return check.finish();
    }

    private Result restore() throws IOException, ActionFailure, InterruptedException {
        Extractor extractor = new Extractor(job.paths().get(0), job.diskFloorBytes(), true);
        Result restored = withDigestCheck(
                () -> {
                    readSelected("restoring ", extractor);
                    return extractor.finish();
                },
                StepCode.DIGEST_MISMATCH);
        return new Result(
                restored.sha256(),
                restored.files(),
                Map.of(),
                new ArchiveJob.Attributes(attributesRecorded, extractor.notes()));
    }

    private Result unpack() throws IOException {
        Extractor extractor = new Extractor(job.paths().get(0), job.diskFloorBytes(), false);
        read("unpacking ", archive, EntryRules.ofRelease(extractor));
        return new Result("", extractor.finish());
    }

    /** Also writes the entry {@link #MOUNT_LIST} into the job's directory. */
    private Result measure() throws IOException {
        Map<Path, Long> sizes = new TreeMap<>();
        readSelected("measuring ", (entry, content) -> {
            boolean listsMounts = entry.kind() == ArchiveEntry.Kind.FILE
                    && entry.name().bytes().equals(MOUNT_LIST);
            long bytes;
            try (OutputStream copy = listsMounts
                    ? Files.newOutputStream(job.paths().get(0).resolve(MOUNT_LIST))
                    : OutputStream.nullOutputStream()) {
                bytes = entry.kind() == ArchiveEntry.Kind.DIRECTORY ? 1 : content.transferTo(copy);
            }
            sizes.merge(entry.name().toPath().getName(0), BackupSource.blocks(bytes), Long::sum);
        });
        return new Result("", 0, sizes);
    }

    private void readSelected(String verb, EntrySink sink) throws IOException {
        EntrySelection selection = new EntrySelection(sink, job.omitted());
        read(verb, archive, EntryRules.ofBackup(new EntrySink() {
            @Override
            public void impliedDirectory(RawPath name) throws IOException {
                selection.impliedDirectory(name);
            }

            @Override
            public void accept(ArchiveEntry entry, InputStream content) throws IOException {
                if (entry.name().bytes().equals(Manifest.NAME)) {
                    attributesRecorded = Manifest.tellsOfAttributes(entry.attributes());
                }
                Optional<Bulk> bulk = Bulk.listedBy(entry.name());
                if (bulk.isPresent()) {
                    readBulk(verb, bulk.get(), new Bulk.Selection(content, selection));
                } else {
                    selection.accept(entry, content);
                }
            }
        }));
        Optional<EntrySink> again = selection.secondPass();
        if (again.isPresent()) {
            read(verb + "hard links of ", archive, EntryRules.ofBackup(again.get()));
        }
    }

    private void readBulk(String verb, Bulk bulk, Bulk.Selection selection) throws IOException {
        Path file = bulk.beside(archive);
        if (!Files.isRegularFile(file)) {
            throw new BadArchiveException("its part " + file + " is missing");
        }
        Future<String> digest = inBackground(() -> Digests.of(file));
        read(verb + "the bulk of ", file, EntryRules.ofBackup(selection));
        selection.finish();
        try {
            if (!await(digest).equals(bulk.sha256())) {
                throw new BadArchiveException("its part " + file + " has changed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(e.toString());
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
        for (Bulk bulk : Bulk.of(archive)) {
            compareDigest(bulk);
        }
        return new Result(job.sha256(), 0);
    }

    private void compareDigest(Bulk bulk) throws IOException, ActionFailure {
        Path file = bulk.beside(archive);
        if (!Files.isRegularFile(file)) {
            throw new ActionFailure(
                    StepCode.BACKUP_MISSING, "backup " + archive + " needs " + file + ", which has most of its files");
        }
        listener.start("verifying the bulk of " + name(), Files.size(file));
        String found = Digests.of(file, listener::add);
        if (!found.equals(bulk.sha256())) {
            throw new ActionFailure(
                    StepCode.BACKUP_CHANGED, "backup " + file + ": expected the SHA-256 in its name, found " + found);
        }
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
        DaemonThreads.start("archive-digest", task);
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
