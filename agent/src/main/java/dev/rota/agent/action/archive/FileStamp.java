package dev.rota.agent.action.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.rota.agent.exec.ProcessTable;
import dev.rota.archive.RawPath;
import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The attributes of a file that show any change to it. No program can set the ctime. */
record FileStamp(Map<String, Object> unix) {
    /** After a power failure, a file may have new content and its old times. */
    private static final String BOOT = ProcessTable.bootId();

    /** Keeps a backup from using a precopy that was made without extended attributes. */
    private static final String FORMAT = "2";

    /** Empty unless the file still is the one that was found, and is a regular file with one name. */
    static Optional<FileStamp> of(Path file, BasicFileAttributes found) throws IOException {
        if (!found.isRegularFile()) {
            return Optional.empty();
        }
        try {
            Map<String, Object> unix = new TreeMap<>(Files.readAttributes(
                    file, "unix:fileKey,dev,ino,size,lastModifiedTime,ctime,mode,uid,gid,nlink", NOFOLLOW_LINKS));
            return found.fileKey().equals(unix.remove("fileKey"))
                            && Objects.equals(unix.get("size"), found.size())
                            && Objects.equals(unix.get("nlink"), 1)
                    ? Optional.of(new FileStamp(unix))
                    : Optional.empty();
        } catch (FileSystemException gone) {
            return Optional.empty();
        }
    }

    Object device() {
        return Objects.requireNonNull(unix.get("dev"));
    }

    boolean changedBefore(Instant time) {
        return unix.get("ctime") instanceof FileTime changed
                && changed.toInstant().isBefore(time);
    }

    /** Identifies this state of the file under this name. Renaming a directory does not change the times of its files. */
    UUID key(RawPath name) {
        ByteBuffer hash = ByteBuffer.wrap(
                Digest.start().digest((FORMAT + BOOT + unix.values() + name.bytes()).getBytes(ISO_8859_1)));
        return new UUID(hash.getLong(), hash.getLong());
    }
}
