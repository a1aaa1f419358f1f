package dev.rota.agent.file;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Locks the data directory against a second agent, which would run every step twice. */
public final class DataLock {
    /** The mode of the data directory. Other users can traverse it to their artifacts and backups, but cannot list it. */
    public static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rwx--x--x");

    private final FileChannel channel;

    private DataLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Locks the directory, creating it if needed.
     *
     * @throws IOException if another agent holds the lock
     */
    public static DataLock take(Path data) throws IOException {
        DurableFiles.directories(data, MODE);
        FileChannel channel =
                FileChannel.open(data.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!locked(channel)) {
            channel.close();
            throw new IOException("another agent is running with data directory " + data);
        }
        return new DataLock(channel);
    }

    private static boolean locked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    public void release() throws IOException {
        channel.close();
    }
}
