package dev.rota.agent.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of one {@code stat}.
 *
 * @param mode the twelve permission bits
 * @param changed the ctime, which no program can set
 */
public record FileStatus(
        Type type,
        int mode,
        int uid,
        int gid,
        long size,
        Instant modified,
        Instant changed,
        long device,
        long inode,
        int links) {
    private static final String FIELDS = "unix:mode,uid,gid,size,lastModifiedTime,ctime,dev,ino,nlink";

    /** Sockets, pipes and devices are {@code OTHER}. */
    public enum Type {
        FILE,
        DIRECTORY,
        SYMBOLIC_LINK,
        OTHER
    }

    /** The status of the path itself, also if it is a link. Empty if it does not exist. */
    public static Optional<FileStatus> of(Path path) throws IOException {
        try {
            return Optional.of(read(path, LinkOption.NOFOLLOW_LINKS));
        } catch (FileSystemException e) {
            if (FileTrees.isGone(path, e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The status of a path that must exist. */
    public static FileStatus read(Path path, LinkOption... options) throws IOException {
        Map<String, Object> unix = Files.readAttributes(path, FIELDS, options);
        int mode = (int) field(unix, "mode");
        Type type = switch (mode & 0170000) {
            case 0100000 -> Type.FILE;
            case 0040000 -> Type.DIRECTORY;
            case 0120000 -> Type.SYMBOLIC_LINK;
            default -> Type.OTHER;
        };
        return new FileStatus(
                type,
                mode & 07777,
                (int) field(unix, "uid"),
                (int) field(unix, "gid"),
                (long) field(unix, "size"),
                ((FileTime) field(unix, "lastModifiedTime")).toInstant(),
                ((FileTime) field(unix, "ctime")).toInstant(),
                (long) field(unix, "dev"),
                (long) field(unix, "ino"),
                (int) field(unix, "nlink"));
    }

    private static Object field(Map<String, Object> unix, String name) {
        return Objects.requireNonNull(unix.get(name));
    }

    public boolean isFile() {
        return type == Type.FILE;
    }

    public boolean isDirectory() {
        return type == Type.DIRECTORY;
    }
}
