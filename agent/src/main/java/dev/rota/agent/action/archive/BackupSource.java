package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileStatus;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.file.PinnedFile;
import dev.rota.agent.store.LiveTree;
import dev.rota.archive.RawPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Walks the paths of one archive, without replaced data, snapshots and what a file {@code .rota-skip} among them lists. */
public final class BackupSource {
    /** The hard links of smaller files are not tracked in estimates, which bounds the memory. */
    private static final long LARGE_BYTES = 1 << 20;

    static final long SMALL_BYTES = 2 << 20;
    private static final long BYTES_PER_ENTRY = 1024;
    private static final long BLOCK_BYTES = 4096;

    /** Of Snapper, NetApp and ZFS. */
    private static final List<String> SNAPSHOTS = List.of(".snapshots", ".snapshot", ".zfs");

    private final Set<Path> skipped = new HashSet<>();
    private final Set<Object> counted = new HashSet<>();

    public BackupSource(Collection<Path> paths) throws IOException {
        for (Path path : paths) {
            if (isSkipList(path)) {
                Files.readAllLines(path, ISO_8859_1).forEach(line -> skipped.add(new RawPath(line).toPath()));
            }
        }
    }

    static boolean isSkipList(Path path) {
        return path.endsWith(".rota-skip") && Files.isRegularFile(path);
    }

    static boolean isReplacedData(Path path) {
        return String.valueOf(path.getFileName()).startsWith(DataLayout.REPLACED);
    }

    /** Whether a walk from {@code start} omits this path. */
    boolean omits(Path start, Path path) {
        return skipped.stream().anyMatch(skip -> skip.startsWith(start) && path.startsWith(skip));
    }

    void visit(Path start, FileTrees.Visitor visitor) throws IOException {
        FileTrees.visit(start, tree(start).omitted(), visitor);
    }

    /** The tree at a real path. */
    LiveTree tree(Path start) throws IOException {
        Set<Path> left = new HashSet<>(skipped);
        for (String name : SNAPSHOTS) {
            if (Files.isDirectory(start) && isOfTheSystem(start.resolve(name), FileStatus.read(start))) {
                left.add(start.resolve(name));
            }
        }
        return new LiveTree(start, path -> !path.equals(start) && (left.contains(path) || isReplacedData(path)));
    }

    /** As {@code snapshot_directories} in {@code lib/replace.sh}. A directory of the product may have such a name too. */
    private static boolean isOfTheSystem(Path path, FileStatus parent) throws IOException {
        return FileStatus.of(path)
                .filter(FileStatus::isDirectory)
                .filter(found -> found.device() != parent.device() || (found.uid() == 0 && parent.uid() != 0))
                .isPresent();
    }

    /** Whether archiving the paths takes less time than starting a JVM. */
    boolean isSmall(List<Path> paths) throws IOException {
        return weight(paths, true) < SMALL_BYTES;
    }

    /** Counts each entry as some bytes, and optionally its content. It stops when the paths are not small. */
    long weight(List<Path> paths, boolean withContent) throws IOException {
        AtomicLong bytes = new AtomicLong();
        for (Path path : paths) {
            visit(path.toRealPath(), (file, found) -> {
                long content = withContent && found.isRegularFile() ? found.size() : 0;
                return bytes.addAndGet(content + BYTES_PER_ENTRY) < SMALL_BYTES;
            });
        }
        return bytes.get();
    }

    /** Visits each path under its last name, following only the path itself if it is a link. */
    void visitEntries(List<Path> paths, EntryVisitor visitor) throws IOException {
        for (Path path : paths) {
            Path start = path.toRealPath();
            String name = RawPath.of(path.getFileName()).bytes();
            int prefix = RawPath.of(start).bytes().length();
            visit(start, (file, found) -> {
                visitor.visit(file, new RawPath(name + RawPath.of(file).bytes().substring(prefix)), found);
                return true;
            });
        }
    }

    /** Receives a file with its name in the archive. */
    @FunctionalInterface
    interface EntryVisitor {
        void visit(Path file, RawPath name, BasicFileAttributes found) throws IOException;
    }

    /** The bytes of a path's files, without holes. A hard link to a file that this object has already counted adds nothing. */
    public long size(Path path) throws IOException, InterruptedException {
        return measure(path, false);
    }

    /** Like {@link #size}, in whole blocks and with the directories. */
    long sizeOnDisk(Path path) throws IOException, InterruptedException {
        return measure(path, true);
    }

    static long blocks(long bytes) {
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    }

    private long measure(Path path, boolean onDisk) throws IOException, InterruptedException {
        long[] bytes = {0};
        visit(FileTrees.realPath(path), (file, found) -> {
            if (found.isRegularFile()
                    && (found.size() < LARGE_BYTES || !hasLinks(file) || counted.add(found.fileKey()))) {
                long data = PinnedFile.dataBytes(file, found.size());
                bytes[0] += onDisk ? blocks(data) : data;
            } else if (found.isDirectory() && onDisk) {
                bytes[0] += blocks(1);
            }
            return !Thread.currentThread().isInterrupted();
        });
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return bytes[0];
    }

    private static boolean hasLinks(Path file) throws IOException {
        try {
            return (int) Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS) > 1;
        } catch (NoSuchFileException deleted) {
            return false;
        }
    }
}
