package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.archive.ArchiveJob.Result;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileShrunkException;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.Holes;
import dev.rota.agent.file.JnaLibrary;
import dev.rota.agent.store.StoredTree;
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
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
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

    private final ArchiveJob job;
    private final Path archive;
    private final ArchiveJob.Listener listener;
    private final boolean parallel;
    private final TreeOperations trees;
    private boolean attributesRecorded;

    ArchiveOperations(ArchiveJob job, ArchiveJob.Listener listener, boolean parallel) {
        this(job, listener, parallel, TreeOperations.SETTLING);
    }

    ArchiveOperations(ArchiveJob job, ArchiveJob.Listener listener, boolean parallel, Duration settling) {
        this.trees = new TreeOperations(job, listener, settling);
        this.job = job;
        this.archive = job.archive();
        this.listener = listener;
        this.parallel = parallel;
    }

    Result run() throws ActionFailure, IOException, InterruptedException {
        JnaLibrary.locate(job.data());
        try {
            return switch (job.operation()) {
                case SURVEY -> new Result(trees.survey());
                case PRECOPY -> new Result("", trees.precopy());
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
                case SURVEY, PRECOPY, CREATE, CREATE_UNRECORDED, VERIFY, COMPARE_DIGEST, MEASURE ->
                    unrestorable(StepCode.BACKUP_UNREADABLE, e);
            };
        } catch (FileShrunkException e) {
            throw new ActionFailure(StepCode.CHANGED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            if (e instanceof AccessDeniedException denied && job.operation() == ArchiveJob.Operation.PRECOPY) {
                throw new ActionFailure(
                        StepCode.BAD_PATH,
                        "cannot archive " + denied.getFile()
                                + ": the agent's user has no access to it; change its owner or mode, or move it away");
            }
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
        Map<Path, StoredTree> stored = trees.complete(parallel);
        BackupSource source = new BackupSource(job.paths());
        long bytes = 0;
        for (Path path : job.archived()) {
            bytes += source.size(path);
        }
        Path fresh = FileTrees.beside(archive);
        try {
            write(fresh, bytes, writer -> {
                source.visitEntries(job.archived(), writer::addFound);
                for (Map.Entry<Path, StoredTree> tree : stored.entrySet()) {
                    writer.addReference(
                            new Bulk(tree.getValue().sha256()),
                            RawPath.of(tree.getKey().getFileName()));
                }
            });
            Result made = readBack(fresh);
            List<Bulk> earlier = new ArrayList<>(Bulk.of(archive));
            for (StoredTree tree : stored.values()) {
                Bulk bulk = new Bulk(tree.sha256());
                FileTrees.replace(tree.directory(), bulk.beside(archive));
                earlier.remove(bulk);
            }
            DurableFiles.write(ArchiveAction.sidecar(archive), made.sha256() + "  " + name() + "\n");
            FileTrees.replace(fresh, archive);
            for (Bulk bulk : earlier) {
                FileTrees.delete(bulk.beside(archive));
            }
            return new Result(
                    made.sha256(),
                    made.files()
                            + stored.values().stream()
                                    .mapToLong(StoredTree::files)
                                    .sum());
        } finally {
            FileTrees.delete(fresh);
        }
    }

    private void write(Path to, long bytes, IOConsumer<ArchiveWriter> entries) throws IOException {
        boolean zstd = name().endsWith(ArchiveAction.ZSTD);
        if (zstd) {
            ZstdLibrary.load(job.data());
        }
        listener.start("archiving " + name(), bytes);
        DiskSpace space = new DiskSpace(archive, job.diskFloorBytes());
        try (OutputStream file = space.guard(Files.newOutputStream(to, StandardOpenOption.CREATE_NEW));
                OutputStream compressed =
                        zstd ? ZstdLibrary.compress(file, parallel) : new GZIPOutputStream(file, Digests.BUFFER);
                ArchiveWriter writer = new ArchiveWriter(compressed, FileTrees.beside(archive), listener::add)) {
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

    /** A bulk that is a file was read back when it was made, so its digest proves it. */
    private Result verify() throws IOException, ActionFailure, InterruptedException {
        ManifestCheck check = new ManifestCheck();
        long files = withDigestCheck(() -> verify(archive, check), StepCode.BACKUP_CHANGED)
                .files();
        for (Bulk bulk : check.bulks()) {
            Optional<StoredTree> tree = compareDigest(bulk);
            files += tree.isPresent() ? trees.verify(tree.get()) : 0;
        }
        return new Result(job.sha256(), files);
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
                new ArchiveJob.Attributes(attributesRecorded, extractor.notes()),
                Result.NO_TREE);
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
            bytes = Holes.dataBytes(entry.attributes()).orElse(bytes);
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
                if (bulk.isPresent() && Files.isDirectory(bulk.get().beside(archive))) {
                    RawPath name = RawPath.of(content.readAllBytes());
                    StoredTree tree = StoredTree.open(
                            bulk.get().beside(archive), bulk.get().sha256());
                    trees.read(verb + name, tree, name, sink, selection::isWanted);
                } else if (bulk.isPresent()) {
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
            var unused = compareDigest(bulk);
        }
        return new Result(job.sha256(), 0);
    }

    /** Returns the stored tree, if the bulk is one. Its digest is that of its index. */
    private Optional<StoredTree> compareDigest(Bulk bulk) throws IOException, ActionFailure {
        Path file = bulk.beside(archive);
        if (Files.isDirectory(file)) {
            return Optional.of(StoredTree.open(file, bulk.sha256()));
        }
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
        return Optional.empty();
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
