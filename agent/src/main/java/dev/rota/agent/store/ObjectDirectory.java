package dev.rota.agent.store;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.rota.archive.BadArchiveException;
import dev.rota.contract.text.Digest;
import dev.rota.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Optional;

/**
 * The contents of a tree's files, each named by its SHA-256: {@code ab/abcd.zst} is compressed, and {@code ab/abcd} is a clone. Objects
 * never change, so several directories share them through hard links.
 */
record ObjectDirectory(Path path) {
    static final String COMPRESSED = ".zst";

    /** The mtime of every object. Another shows that a program has written to it. */
    private static final Instant UNTOUCHED = Instant.EPOCH;

    private Path place(String sha256, String suffix) {
        return path.resolve(sha256.substring(0, 2) + "/" + sha256 + suffix);
    }

    Optional<Path> find(String sha256) {
        Path compressed = place(sha256, COMPRESSED);
        return Files.isRegularFile(compressed)
                ? Optional.of(compressed)
                : Optional.of(place(sha256, "")).filter(Files::isRegularFile);
    }

    Optional<Path> findUntouched(String sha256) throws IOException {
        Optional<Path> object = find(sha256);
        boolean isUntouched = object.isPresent()
                && Files.getLastModifiedTime(object.get()).toInstant().equals(UNTOUCHED);
        return isUntouched ? object : Optional.empty();
    }

    /** Reads the object, and says whether it has its digest. */
    boolean isSound(String sha256) throws IOException {
        try (InputStream content = open(sha256)) {
            var unused = content.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (BadArchiveException damaged) {
            return false;
        }
    }

    /** Takes a finished file over. It is on the disk only after a sync of the file system. */
    void add(Path file, String sha256, String suffix) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(UNTOUCHED));
        Files.move(file, withShard(place(sha256, suffix)), ATOMIC_MOVE);
    }

    /** Shares an object of another directory. Returns false if that cannot be linked. */
    boolean link(Path object, String sha256) throws IOException {
        try {
            Files.createLink(
                    withShard(place(sha256, object.toString().endsWith(COMPRESSED) ? COMPRESSED : "")), object);
            return true;
        } catch (FileSystemException e) {
            return find(sha256).isPresent();
        }
    }

    private static Path withShard(Path object) throws IOException {
        Path shard = object.resolveSibling("");
        if (!Files.isDirectory(shard)) {
            Files.createDirectory(shard);
        }
        return object;
    }

    void delete(String sha256) throws IOException {
        Files.deleteIfExists(place(sha256, COMPRESSED));
        Files.deleteIfExists(place(sha256, ""));
    }

    /** The content. Reading its end throws {@link BadArchiveException} unless it had its digest. */
    InputStream open(String sha256) throws IOException {
        Path object = find(sha256).orElseThrow(() -> new BadArchiveException(place(sha256, "*") + " is missing"));
        InputStream stored = Files.newInputStream(object);
        return new Checked(
                object.toString().endsWith(COMPRESSED)
                        ? new ZstdInputStreamNoFinalizer(stored, RecyclingBufferPool.INSTANCE)
                        : stored,
                object,
                sha256);
    }

    private static final class Checked extends InputStream {
        private final InputStream in;
        private final Path object;
        private final String sha256;
        private final MessageDigest digest = Digest.start();
        private boolean ended;

        Checked(InputStream in, Path object, String sha256) {
            this.in = in;
            this.object = object;
            this.sha256 = sha256;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count;
            try {
                count = ended ? -1 : in.read(buffer, offset, length);
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (IOException e) {
                throw new BadArchiveException(object + " cannot be read: " + e.getMessage());
            }
            if (count >= 0) {
                Digests.update(digest, buffer, offset, count);
            } else if (!ended && !Digest.hex(digest).equals(sha256)) {
                throw new BadArchiveException(object + " has changed");
            }
            ended = count < 0;
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
