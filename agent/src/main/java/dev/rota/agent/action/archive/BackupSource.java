package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.file.FileTrees;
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

/** Walks the paths of one archive, without replaced data and without what a file {@code .rota-skip} among them lists. */
public final class BackupSource {
    /** The hard links of smaller files are not tracked in estimates, which bounds the memory. */
    private static final long LARGE_BYTES = 1 << 20;

    private static final long BLOCK_BYTES = 4096;

    private final Set<Path> skipped = new HashSet<>();
    private final Set<Object> counted = new HashSet<>();

    public BackupSource(Collection<Path> paths) throws IOException {
        for (Path path : paths) {
            if (path.endsWith(".rota-skip") && Files.isRegularFile(path)) {
                Files.readAllLines(path, ISO_8859_1).forEach(line -> skipped.add(new RawPath(line).toPath()));
            }
        }
    }

    static boolean isReplacedData(Path path) {
        return String.valueOf(path.getFileName()).startsWith(DataLayout.REPLACED);
    }

    /** Whether a walk from {@code start} omits this path. */
    boolean omits(Path start, Path path) {
        return skipped.stream().anyMatch(skip -> skip.startsWith(start) && path.startsWith(skip));
    }

    void visit(Path start, FileTrees.Visitor visitor) throws IOException {
        FileTrees.visit(
                start, path -> !path.equals(start) && (skipped.contains(path) || isReplacedData(path)), visitor);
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

    /** The bytes of a path's files. A hard link to a file that this object has already counted adds nothing. */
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
                bytes[0] += onDisk ? blocks(found.size()) : found.size();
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
