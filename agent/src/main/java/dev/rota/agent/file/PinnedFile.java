package dev.rota.agent.file;

import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file or directory that stays the same one, whatever happens to its path. Root needs that in a tree of another user, who could swap a
 * directory for a link between two calls.
 */
public final class PinnedFile implements AutoCloseable {
    private static final int ENOENT = 2;
    private static final int ENOTDIR = 20;

    /** The holes of smaller files are not worth the calls. */
    private static final long MIN_SPARSE_BYTES = 1 << 20;

    private final int descriptor;

    private PinnedFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Pins the path itself, also if it is a link, without opening its content. */
    public static PinnedFile of(Path file) throws IOException {
        return open(file, FileCalls.O_PATH | FileCalls.O_NOFOLLOW);
    }

    private static PinnedFile open(Path file, int flags) throws IOException {
        int descriptor = FileCalls.open(file, flags);
        if (descriptor >= 0) {
            return new PinnedFile(descriptor);
        }
        int error = Native.getLastError();
        throw error == ENOENT || error == ENOTDIR
                ? new NoSuchFileException(file.toString())
                : new FileSystemException(file.toString(), null, "it cannot be opened (errno " + error + ")");
    }

    /** A link that leads to this file until it is closed. */
    public Path path() {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    public FileStatus status() throws IOException {
        return FileStatus.read(path());
    }

    /** Creates a file that shares the blocks of this regular file. Returns false, and leaves none, if the file system cannot do that. */
    public boolean cloneTo(Path copy) throws IOException {
        try (PinnedFile target = open(Files.createFile(copy), FileCalls.O_WRONLY)) {
            if (cloneTo(target)) {
                return true;
            }
        }
        Files.delete(copy);
        return false;
    }

    /** Tries a clone of this regular file that has no name, and so leaves no trace in the directory. */
    public boolean canBeClonedInto(Path directory) {
        try (PinnedFile target = open(directory, FileCalls.O_TMPFILE | FileCalls.O_WRONLY)) {
            return cloneTo(target);
        } catch (IOException unwritable) {
            return false;
        }
    }

    private boolean cloneTo(PinnedFile target) throws IOException {
        try (PinnedFile source = open(path(), FileCalls.O_RDONLY)) {
            return FileCalls.ioctl(target.descriptor, new NativeLong(FileCalls.FICLONE), source.descriptor) == 0;
        }
    }

    /** The size of a file without its holes. Only large regular files are inspected. */
    public static long dataBytes(Path file, long size) {
        if (size < MIN_SPARSE_BYTES) {
            return size;
        }
        try (PinnedFile pinned = of(file)) {
            return pinned.status().isFile() ? pinned.dataBytes(size) : size;
        } catch (IOException goneOrUnreadable) {
            return size;
        }
    }

    private long dataBytes(long size) throws IOException {
        try (PinnedFile source = open(path(), FileCalls.O_RDONLY)) {
            long holes = 0;
            long hole = source.seek(0, FileCalls.SEEK_HOLE);
            while (hole >= 0 && hole < size) {
                long data = source.seek(hole, FileCalls.SEEK_DATA);
                long end = data < 0 ? size : Math.min(data, size);
                holes += end - hole;
                hole = end < size ? source.seek(end, FileCalls.SEEK_HOLE) : size;
            }
            return size - holes;
        }
    }

    private long seek(long offset, int whence) {
        return FileCalls.lseek(descriptor, new NativeLong(offset), whence).longValue();
    }

    @Override
    public void close() {
        var unused = FileCalls.close(descriptor);
    }
}
