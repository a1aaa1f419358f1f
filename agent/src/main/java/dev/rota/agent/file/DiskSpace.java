package dev.rota.agent.file;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.apache.commons.io.output.ProxyOutputStream;

/** Enforces a minimum of free space on a file system. */
public final class DiskSpace {
    /** Checking the free space after every small write would cost more than the write. */
    private static final long LOOK_EVERY_BYTES = 8L * 1024 * 1024;

    private final Path path;
    private final long floorBytes;
    private long unseen = LOOK_EVERY_BYTES;

    /** Creates a guard for writes below a path, which need not exist yet. */
    public DiskSpace(Path path, long floorBytes) {
        this.path = path;
        this.floorBytes = floorBytes;
    }

    /** The usable bytes on the file system of the path, or of its nearest existing ancestor. */
    public static long free(Path path) throws IOException {
        Path at = FileTrees.nearestExisting(path);
        // Avoids FileStore, which searches the mount table: the root of a chroot need not be a mount point.
        File file = at.toFile();
        if (file.getTotalSpace() == 0) {
            throw new IOException("the file system of " + at + " does not report its size");
        }
        return file.getUsableSpace();
    }

    /**
     * Accounts for bytes that are about to be written, and checks the free space every 8 MB.
     *
     * @throws DiskFullException if the free space would drop below the floor
     */
    public void use(long bytes) throws IOException {
        unseen += bytes;
        if (unseen >= LOOK_EVERY_BYTES) {
            unseen = 0;
            require(bytes);
        }
    }

    /**
     * Checks that the bytes fit above the floor.
     *
     * @throws DiskFullException if they do not
     */
    public void require(long bytes) throws IOException {
        long free = free(path);
        if (free - bytes < floorBytes) {
            throw new DiskFullException(path, bytes, free, floorBytes);
        }
    }

    /** A stream that accounts for its bytes with {@link #use}. */
    public OutputStream guard(OutputStream out) {
        return new ProxyOutputStream(out) {
            @Override
            protected void beforeWrite(int bytes) throws IOException {
                use(bytes);
            }
        };
    }

    /** Whether an error of the operating system means that the disk is full. */
    public static boolean isFull(IOException e) {
        String message = String.valueOf(e.getMessage());
        return e instanceof DiskFullException
                || message.contains("No space left on device")
                || message.contains("Disk quota exceeded");
    }
}
