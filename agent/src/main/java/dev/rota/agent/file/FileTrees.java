package dev.rota.agent.file;

import dev.rota.archive.RawPath;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Copies, replaces, deletes and changes the owner of directory trees. Never follows symbolic links. */
public final class FileTrees {
    private static final String MARK = ".rota-";

    /** Leaves room for the mark within the 255 bytes of a file name. */
    private static final int MAX_STEM_BYTES = 240;

    /** Bounds the memory of a copy. Further hard links become separate files. */
    private static final int MAX_LINKED = 20_000;

    private FileTrees() {}

    /** Whether the path exists, even as a broken link. */
    public static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether an error means that the path, or a directory above it, was deleted or replaced by a file. */
    public static boolean isGone(Path path, FileSystemException error) {
        Path nearest = nearestExisting(path);
        boolean isBelowAFile = !nearest.equals(path.toAbsolutePath()) && !Files.isDirectory(nearest);
        return error instanceof NoSuchFileException || isBelowAFile;
    }

    /** The path, or else the nearest one above it that exists. */
    public static Path nearestExisting(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || Files.exists(path) ? path.toAbsolutePath() : nearestExisting(parent);
    }

    /** Renames a file or directory, also a read-only one. The target must not exist. */
    public static void move(Path from, Path to) throws IOException {
        // Moving a directory to another parent needs write permission on it.
        boolean readOnly = Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS) && !Files.isWritable(from);
        int mode = FileModes.of(from);
        if (readOnly) {
            FileModes.set(from, mode | 0200);
        }
        Files.move(from, to);
        if (readOnly) {
            FileModes.set(to, mode);
        }
    }

    /** The sorted entries of a directory. */
    public static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    /** Like {@link #entries}, but none if there is no such directory. */
    public static List<Path> entriesIfAny(Path directory) throws IOException {
        return Files.isDirectory(directory) ? entries(directory) : List.of();
    }

    /** A temporary sibling path for building the target's replacement. {@link #sweep} deletes such paths. */
    public static Path beside(Path target) {
        String random = UUID.randomUUID().toString().substring(0, 8);
        return target.resolveSibling(new RawPath(prefix(target) + random).toPath());
    }

    private static String prefix(Path target) {
        String name = RawPath.of(Objects.requireNonNullElse(target.getFileName(), target))
                .bytes();
        return "." + name.substring(0, Math.min(name.length(), MAX_STEM_BYTES)) + MARK;
    }

    /** Deletes the temporary siblings of a target that a crashed agent left behind. */
    public static void sweep(Path target) throws IOException {
        Path parent = target.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            return;
        }
        String prefix = prefix(target);
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(
                parent, p -> RawPath.of(p.getFileName()).bytes().startsWith(prefix))) {
            for (Path left : entries) {
                delete(left);
            }
        }
    }

    /**
     * Replaces {@code target} with {@code fresh} by renaming, and deletes the old content. A file or link is replaced atomically; a
     * directory is moved aside first.
     */
    public static void replace(Path fresh, Path target) throws IOException {
        if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)
                || (Files.isDirectory(fresh, LinkOption.NOFOLLOW_LINKS) && exists(target))) {
            Path old = beside(target);
            Files.move(target, old, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.move(fresh, target);
            delete(old);
        } else {
            DurableFiles.move(fresh, target);
        }
    }

    /** Deletes a file, link or tree if it exists. Safe against a directory being concurrently swapped for a link. */
    public static void delete(Path path) throws IOException {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(path);
            return;
        }
        Path parent = path.toAbsolutePath().getParent();
        Path name = path.getFileName();
        if (parent == null || name == null) {
            throw new IOException(path + " is a root directory");
        }
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(parent)) {
            if (stream instanceof SecureDirectoryStream<Path> secure) {
                deleteIn(secure, name);
            } else {
                throw new IOException("this file system cannot delete trees safely: " + parent);
            }
        } catch (NoSuchFileException e) {
            // Already deleted.
        }
    }

    private static void deleteIn(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        try (SecureDirectoryStream<Path> directory = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            allowDeletion(directory.getFileAttributeView(PosixFileAttributeView.class));
            for (Path entry : directory) {
                Path child = entry.getFileName();
                BasicFileAttributes attributes = directory
                        .getFileAttributeView(child, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .readAttributes();
                if (attributes.isDirectory()) {
                    deleteIn(directory, child);
                } else {
                    directory.deleteFile(child);
                }
            }
        }
        parent.deleteDirectory(name);
    }

    private static void allowDeletion(PosixFileAttributeView directory) throws IOException {
        Set<PosixFilePermission> mode = new HashSet<>(directory.readAttributes().permissions());
        if (mode.addAll(FileModes.permissions(0700))) {
            try {
                directory.setPermissions(mode);
            } catch (FileSystemException notTheOwner) {
                // The deletion reports it if it matters.
            }
        }
    }

    /** Visits a tree depth first, each directory before its entries. Skips what is deleted meanwhile. */
    public static void visit(Path tree, Visitor visitor) throws IOException {
        visit(tree, path -> false, visitor);
    }

    /** Visits a tree without some paths and what is below them. */
    public static void visit(Path tree, Predicate<Path> omitted, Visitor visitor) throws IOException {
        Files.walkFileTree(tree, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                return visitFile(directory, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (omitted.test(file)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                return visitor.visit(file, attributes) ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException || omitted.test(file)) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
    }

    /** Copies a file, link or tree with modes, times, hard links, extended attributes and, where permitted, owners. The target must not exist. */
    public static void copy(Path from, Path to, Progress progress) throws IOException {
        Map<Object, Path> linked = new HashMap<>();
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                Path target = to.resolve(from.relativize(directory));
                Files.copy(directory, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                FileModes.set(target, FileModes.of(target) | 0700);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                progress.before(attributes.size());
                Path target = to.resolve(from.relativize(file));
                Path first = linked.get(attributes.fileKey());
                boolean hasLinks = attributes.isRegularFile()
                        && (int) Files.getAttribute(file, "unix:nlink", LinkOption.NOFOLLOW_LINKS) > 1;
                if (hasLinks && first != null) {
                    Files.createLink(target, first);
                    return FileVisitResult.CONTINUE;
                }
                if (hasLinks && linked.size() < MAX_LINKED) {
                    linked.put(attributes.fileKey(), target);
                }
                Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
                ExtendedAttributes.copy(file, target);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, @org.jspecify.annotations.Nullable IOException e)
                    throws IOException {
                if (e != null) {
                    throw e;
                }
                Path target = to.resolve(from.relativize(directory));
                FileModes.set(target, FileModes.of(directory));
                ExtendedAttributes.copy(directory, target);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Sets the numeric owner and group of a whole tree. */
    public static void own(Path tree, int uid, int gid) throws IOException {
        visit(tree, (path, attributes) -> {
            chown(path, uid, gid);
            return true;
        });
    }

    /** Sets the numeric owner and group of one file, directory or link. */
    public static void chown(Path path, int uid, int gid) throws IOException {
        Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
    }

    /** Called for each entry of a tree; returns whether to continue. */
    @FunctionalInterface
    public interface Visitor {
        boolean visit(Path path, BasicFileAttributes attributes) throws IOException;
    }

    /** Called before each file is written, with its size; may throw to stop. */
    @FunctionalInterface
    public interface Progress {
        void before(long bytes) throws IOException;
    }

    /** Resolves the links in as much of a path as exists. */
    public static Path realPath(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        return parent == null || Files.exists(path)
                ? path.toRealPath()
                : realPath(parent).resolve(path.getFileName()).normalize();
    }
}
