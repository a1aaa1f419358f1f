package dev.rota.agent.store;

import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.file.FileShrunkException;
import dev.rota.agent.file.PinnedFile;
import dev.rota.archive.BadArchiveException;
import dev.rota.archive.ZstdLibrary;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Gets the content of files into the objects of a new tree: by sharing those of an earlier one, by cloning, or by compressing. */
final class ContentWriter {
    /** A damaged object would spoil every later backup too, so each day's pass reads another part of those that it shares. */
    private static final int DAYS_TO_READ_ALL = 32;

    /** Threads pay off only for files of several of zstd's jobs. */
    private static final long MIN_PARALLEL_BYTES = 8 << 20;

    private final ObjectDirectory objects;
    private final Optional<ObjectDirectory> earlier;
    private final Path scratch;
    private final boolean clones;
    private final Pass pass;
    private final DiskSpace space;
    private final LongConsumer progress;
    private final long today = LocalDate.now(ZoneOffset.UTC).toEpochDay();
    private final byte[] buffer = new byte[Digests.BUFFER];

    /** @param earlier may be the new tree's own directory, whose objects are then known to be present */
    ContentWriter(Path directory, Optional<ObjectDirectory> earlier, boolean clones, Pass pass) throws IOException {
        this.objects = StoredTree.objectsIn(directory);
        this.earlier = earlier;
        this.scratch = directory.resolve("object.new");
        this.clones = clones;
        this.pass = pass;
        this.space = new DiskSpace(directory, pass.diskFloorBytes());
        this.progress = pass.progress();
        Files.createDirectories(objects.path());
        Files.deleteIfExists(scratch);
    }

    /** Whether the new tree has this content of the earlier tree now. */
    boolean share(String sha256) throws IOException {
        if (sha256.isEmpty()) {
            return true;
        }
        if (earlier.isEmpty()) {
            return false;
        }
        boolean inPlace = earlier.get().equals(objects);
        if (inPlace && !pass.inspects()) {
            return true;
        }
        boolean isDue = pass.inspects() && (Integer.parseInt(sha256, 0, 2, 16) - today) % DAYS_TO_READ_ALL == 0;
        Optional<Path> object = earlier.get().findUntouched(sha256);
        if (object.isPresent() && (!isDue || earlier.get().isSound(sha256))) {
            return inPlace || objects.link(object.get(), sha256);
        }
        if (inPlace) {
            objects.delete(sha256);
        }
        return false;
    }

    /** The digest of the first {@code size} bytes. What is appended during the read is omitted, as of a log file. */
    String digest(PinnedFile file, Path name, long size) throws IOException {
        return copy(file.path(), name, size, OutputStream.nullOutputStream());
    }

    /** Stores the first {@code size} bytes, reads them back, and returns their digest. */
    String store(PinnedFile file, Path name, long size) throws IOException {
        if (size == 0) {
            return "";
        }
        try {
            boolean cloned = clones && file.cloneTo(scratch);
            String sha256 = cloned ? digestOfClone(name, size) : compress(file, name, size);
            if (objects.find(sha256).isEmpty() && !sharesMovedFile(sha256)) {
                objects.add(scratch, sha256, cloned ? "" : ObjectDirectory.COMPRESSED);
                if (!cloned && !objects.isSound(sha256)) {
                    throw new BadArchiveException("the copy of " + name + " differs from what was written");
                }
            }
            return sha256;
        } finally {
            Files.deleteIfExists(scratch);
        }
    }

    /** The earlier index need not name this object, which an interrupted pass may have left incomplete. */
    private boolean sharesMovedFile(String sha256) throws IOException {
        Optional<Path> object = earlier.isPresent() ? earlier.get().findUntouched(sha256) : Optional.empty();
        return object.isPresent() && earlier.get().isSound(sha256) && objects.link(object.get(), sha256);
    }

    private String digestOfClone(Path name, long size) throws IOException {
        if (Files.size(scratch) > size) {
            try (FileChannel clone = FileChannel.open(scratch, StandardOpenOption.WRITE)) {
                clone.truncate(size);
            }
        }
        return copy(scratch, name, size, OutputStream.nullOutputStream());
    }

    private String compress(PinnedFile file, Path name, long size) throws IOException {
        boolean parallel = pass.parallel() && size >= MIN_PARALLEL_BYTES;
        try (OutputStream stored = space.guard(Files.newOutputStream(scratch, StandardOpenOption.CREATE_NEW));
                OutputStream compressed = ZstdLibrary.compress(stored, parallel)) {
            return copy(file.path(), name, size, compressed);
        }
    }

    private String copy(Path source, Path name, long size, OutputStream out) throws IOException {
        MessageDigest digest = Digest.start();
        try (InputStream in = Files.newInputStream(source)) {
            for (long left = size; left > 0; ) {
                int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
                if (count < 0) {
                    throw new FileShrunkException(name);
                }
                Digests.update(digest, buffer, 0, count);
                out.write(buffer, 0, count);
                progress.accept(count);
                left -= count;
            }
        }
        return size == 0 ? "" : Digest.hex(digest);
    }
}
