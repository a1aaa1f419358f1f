package dev.rota.file;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Atomic file operations that survive a power failure. */
public final class DurableFiles {
    private static final Set<PosixFilePermission> OWNER_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    private DurableFiles() {}

    /** Creates or replaces a file (mode 0600): writes and syncs a temporary file, renames it, and syncs the directory. */
    public static void write(Path file, byte[] content) throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        create(temporary, content, OWNER_FILE);
        move(temporary, file);
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #write}, for files that users share: concurrent writers do not collide, and a file that exists keeps its owner. */
    public static void replace(Path file, byte[] content, Set<PosixFilePermission> mode) throws IOException {
        Path temporary = file.resolveSibling("." + file.getFileName() + UUID.randomUUID() + ".tmp");
        try {
            create(temporary, content, mode);
            if (Files.exists(file) && !Files.getOwner(file).equals(Files.getOwner(temporary))) {
                Files.getFileAttributeView(temporary, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .setOwner(Files.getOwner(file));
            }
            move(temporary, file);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** The mode is written as in {@code rw-r--r--}. */
    public static void replace(Path file, String text, String mode) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8), PosixFilePermissions.fromString(mode));
    }

    /** Writes and syncs a file that must not exist. It has its mode, less the umask, from the start. */
    public static void create(Path file, byte[] content, Set<PosixFilePermission> mode) throws IOException {
        try (FileChannel channel =
                FileChannel.open(file, Set.of(CREATE_NEW, WRITE), PosixFilePermissions.asFileAttribute(mode))) {
            Channels.newOutputStream(channel).write(content);
            channel.force(true);
        }
    }

    /** Renames atomically, replacing an older file, and makes the rename durable. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncParent(to);
    }

    /** The file's bytes; empty if it does not exist. */
    public static Optional<byte[]> read(Path file) throws IOException {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** The file's text; empty if it does not exist. */
    public static Optional<String> readText(Path file) throws IOException {
        return read(file).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Durably creates a directory and its missing parents with owner-only access. Does nothing if it exists. */
    public static void directories(Path directory) throws IOException {
        directories(directory, OWNER_DIRECTORY);
    }

    /** Durably creates a directory and its missing parents with the given mode. Does nothing if it exists. */
    public static void directories(Path directory, Set<PosixFilePermission> mode) throws IOException {
        // Create all before the first fsync, which on most file systems then persists the others too.
        Deque<Path> made = new ArrayDeque<>();
        for (Path at = directory.toAbsolutePath(); at != null && !Files.isDirectory(at); at = at.getParent()) {
            made.push(at);
        }
        for (Path fresh : made) {
            createDirectory(fresh, mode);
        }
        for (Path fresh : made) {
            syncParent(fresh);
        }
    }

    private static void createDirectory(Path directory, Set<PosixFilePermission> mode) throws IOException {
        try {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(mode));
            // Restores the bits that the umask cleared.
            Files.setPosixFilePermissions(directory, mode);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
    }

    /** Creates one directory with owner-only access, without syncing its entry. Does nothing if it exists. */
    public static void directory(Path directory) throws IOException {
        createDirectory(directory, OWNER_DIRECTORY);
    }

    /** Flushes a file, or the names in a directory, to disk. */
    public static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            channel.force(true);
        }
    }

    /** Makes the entries of the directory that holds this file durable. */
    public static void syncParent(Path file) throws IOException {
        Path parent = file.toAbsolutePath().getParent();
        if (parent != null) {
            sync(parent);
        }
    }
}
