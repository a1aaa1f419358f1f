package dev.rota.agent.store;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A stamp is a file's device, inode and ctime. It is recorded only where any later change of the file will alter it. */
final class Stamps {
    /**
     * What {@code stat -f} calls the file systems that update a file's times at the first write through a memory map after a sync. tmpfs
     * does not, and network and FUSE file systems cache the times.
     */
    private static final Set<String> RELIABLE = Set.of("ext2/ext3", "xfs", "btrfs", "zfs");

    private final Instant settled;
    private final boolean finished;
    private final Map<Long, Boolean> reliable = new HashMap<>();

    /**
     * @param settled files that changed later get no stamp; it must precede the present by more than the duration of a write
     * @param finished no program has the files open, so any file system shows their changes
     */
    Stamps(Instant settled, boolean finished) {
        this.settled = settled;
        this.finished = finished;
    }

    static String of(FileStatus found) {
        Instant changed = found.changed();
        return found.device() + ":" + found.inode() + ":" + changed.getEpochSecond() + ":" + changed.getNano();
    }

    /** The stamp to record, or an empty one. Call it before reading the file: the first call for a file system syncs that. */
    String record(Path file, FileStatus found) throws IOException {
        boolean isSettled = found.changed().isBefore(settled);
        return isSettled && (finished || isReliable(file, found.device())) ? of(found) : "";
    }

    private boolean isReliable(Path file, long device) throws IOException {
        Boolean known = reliable.get(device);
        if (known == null) {
            try {
                known = syncIfReliable(topOf(file, device));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException(e.toString());
            }
            reliable.put(device, known);
        }
        return known;
    }

    private static boolean syncIfReliable(Path top) throws IOException, InterruptedException {
        List<String> words = List.of("stat", "-f", "-c", "%T", top.toString());
        String type = CommandRunner.run(CommandLine.of(words, RunAs.self()), Duration.ofMinutes(1))
                .output()
                .strip();
        if (RELIABLE.contains(type)) {
            FileSystemSync.sync(top);
        }
        return RELIABLE.contains(type);
    }

    /** The highest path on the device. It outlasts the file, and is unlikely to have a name that a command line cannot hold. */
    static Path topOf(Path path, long device) throws IOException {
        Path parent = path.getParent();
        boolean continues =
                parent != null && Files.getAttribute(parent, "unix:dev").equals(device);
        return parent != null && continues ? topOf(parent, device) : path;
    }
}
