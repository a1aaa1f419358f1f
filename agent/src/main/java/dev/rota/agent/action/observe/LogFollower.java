package dev.rota.agent.action.observe;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads what was appended to a log since the last call, also across a rotation. */
final class LogFollower {
    private static final int MAX_BYTES = 2 << 20;

    private @Nullable Object identity;
    private long offset;

    /** The new complete lines, or their end if there are too many. A missing file has none. */
    String read(Path file) throws IOException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            identity = null;
            return "";
        }
        // The product's user may control the directory, so a link is not followed, and a pipe is not opened.
        BasicFileAttributes attributes =
                Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!attributes.isRegularFile()) {
            throw new IOException(file + " is not a regular file");
        }
        long size = attributes.size();
        if (!Objects.equals(identity, attributes.fileKey()) || size < offset) {
            identity = attributes.fileKey();
            offset = 0;
        }
        long from = Math.max(offset, size - MAX_BYTES);
        ByteBuffer added = ByteBuffer.allocate((int) (size - from));
        try (SeekableByteChannel channel =
                Files.newByteChannel(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            channel.position(from);
            int read = 0;
            while (added.hasRemaining() && read >= 0) {
                read = channel.read(added);
            }
        }
        int end = added.position();
        while (end > 0 && added.get(end - 1) != '\n') {
            end--;
        }
        offset = from + end;
        return new String(added.array(), 0, end, StandardCharsets.UTF_8);
    }
}
