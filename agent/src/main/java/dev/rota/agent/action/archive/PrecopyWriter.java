package dev.rota.agent.action.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.ExtendedAttributes;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Archives those files of a running product whose later changes will show in their {@link FileStamp}. */
final class PrecopyWriter {
    /**
     * What {@code stat -f} calls the file systems that update a file's times at the first write through a memory map after a sync. tmpfs
     * does not, and network and FUSE file systems cache the times.
     */
    private static final Set<String> RELIABLE = Set.of("ext2/ext3", "xfs", "btrfs", "zfs");

    /** The backup holds a key for each file in memory, in about 80 bytes. */
    private static final long MAX_FILES = Runtime.getRuntime().maxMemory() / 400;

    private final List<Path> paths;
    private final BackupSource source;
    private final Instant settled;
    private final Set<Object> devices = new HashSet<>();
    private long bytes;
    private long files;

    /**
     * Measures the files, and syncs their file systems.
     *
     * @param settled files that changed later are left out; it must precede the present by more than the resolution of file times
     * @param finished no program has the files open, so any file system shows their changes
     */
    PrecopyWriter(List<Path> paths, Instant settled, boolean finished) throws IOException, InterruptedException {
        this.paths = paths;
        this.source = new BackupSource(paths);
        this.settled = settled;
        Map<Object, Path> places = new HashMap<>();
        Map<Object, Long> sizes = new HashMap<>();
        source.visitEntries(paths, (file, name, found) -> {
            Optional<FileStamp> stamp = settledStamp(file, found);
            if (stamp.isPresent()) {
                Object device = stamp.get().device();
                sizes.merge(device, found.size(), Long::sum);
                if (!places.containsKey(device)) {
                    places.put(device, topOf(file, device));
                }
            }
        });
        for (Map.Entry<Object, Path> place : places.entrySet()) {
            if (finished || RELIABLE.contains(fileSystemType(place.getValue()))) {
                FileSystemSync.sync(place.getValue());
                devices.add(place.getKey());
                bytes += sizes.getOrDefault(place.getKey(), 0L);
            }
        }
    }

    long bytes() {
        return bytes;
    }

    void write(ArchiveWriter writer, DataOutputStream index) throws IOException {
        source.visitEntries(paths, (file, name, found) -> {
            Optional<FileStamp> stamp = settledStamp(file, found).filter(s -> devices.contains(s.device()));
            Optional<ExtendedAttributes> attributes =
                    stamp.isPresent() && files < MAX_FILES ? attributes(file) : Optional.empty();
            Optional<InputStream> content = attributes.isPresent() ? open(file, found) : Optional.empty();
            if (content.isPresent()) {
                try (InputStream in = content.get()) {
                    if (writer.addPadded(in, name, found, stamp.get().unix(), attributes.get())) {
                        new Precopy.Copy(name, stamp.get().key(name)).write(index);
                        files++;
                    }
                }
            }
        });
    }

    private Optional<FileStamp> settledStamp(Path file, BasicFileAttributes found) throws IOException {
        return FileStamp.of(file, found).filter(stamp -> stamp.changedBefore(settled));
    }

    private static Optional<ExtendedAttributes> attributes(Path file) throws IOException {
        try {
            return Optional.of(ExtendedAttributes.of(file));
        } catch (FileSystemException gone) {
            return Optional.empty();
        }
    }

    /** Opens the file that was found. Opening it by its path could read another, while a directory above it is swapped. */
    private static Optional<InputStream> open(Path file, BasicFileAttributes found) throws IOException {
        try (DirectoryStream<Path> parent = Files.newDirectoryStream(file.resolveSibling(""))) {
            Path name = file.getFileName();
            if (parent instanceof SecureDirectoryStream<Path> directory
                    && directory
                            .getFileAttributeView(name, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                            .readAttributes()
                            .fileKey()
                            .equals(found.fileKey())) {
                return Optional.of(Channels.newInputStream(
                        directory.newByteChannel(name, Set.of(StandardOpenOption.READ, NOFOLLOW_LINKS))));
            }
        } catch (FileSystemException gone) {
            // If the file exists after the stop, the backup reads it.
        }
        return Optional.empty();
    }

    /** The highest path on the device. It outlasts the file, and is unlikely to have a name that a command line cannot hold. */
    private static Path topOf(Path path, Object device) throws IOException {
        Path parent = path.getParent();
        return parent != null && Files.getAttribute(parent, "unix:dev").equals(device) ? topOf(parent, device) : path;
    }

    private static String fileSystemType(Path path) throws IOException, InterruptedException {
        List<String> words = List.of("stat", "-f", "-c", "%T", path.toString());
        return CommandRunner.run(CommandLine.of(words, RunAs.self()), Duration.ofMinutes(1))
                .output()
                .strip();
    }
}
