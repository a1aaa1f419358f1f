package dev.rota.agent.job.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The append-only record file of one step. Space is preallocated so that a durable append needs no file system metadata update.
 *
 * <p>Format: {@code rota-step 2} and a line feed; then for each record its payload's length (4), CRC-32C of kind and payload (4), kind (1),
 * payload; then zeros. An incomplete record was never acted on, so it and everything after it are ignored.
 */
public final class StepFile {
    /** The type of a record. The last record of each kind wins. */
    public enum Kind {
        ORDER(1),
        STATE(2),
        RESULT(3);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        private static Optional<Kind> of(byte code) {
            return Arrays.stream(values()).filter(k -> k.code == code).findFirst();
        }
    }

    private static final byte[] MAGIC = "rota-step 2\n".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER_BYTES = 4 + 4 + 1;
    /** Enough for most steps. Further records extend the file. */
    private static final int ROOM_BYTES = 32 * 1024;

    private final Path path;
    /** The offset of the next record; 0 if not known yet. */
    private long end;

    public StepFile(Path path) {
        this.path = path;
    }

    /** Creates and syncs the file with its first record. Does not sync the directory entry. */
    void create(byte[] order) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(MAGIC.length + HEADER_BYTES + order.length + ROOM_BYTES);
        bytes.put(MAGIC).put(record(Kind.ORDER, order));
        int used = bytes.position();
        try (FileChannel channel = FileChannel.open(
                path,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            write(channel, bytes.position(0), 0);
            channel.force(true);
        }
        end = used;
    }

    /** Durably appends a record. */
    public void append(Kind kind, byte[] payload) throws IOException {
        if (end == 0) {
            read();
        }
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE)) {
            write(channel, record(kind, payload), end);
            channel.force(false);
        }
        end += HEADER_BYTES + payload.length;
    }

    /**
     * The newest record of each kind; empty if the file is missing or its creation was interrupted.
     *
     * @throws IOException if the file cannot be read or was written by another version of the agent
     */
    Map<Kind, byte[]> read() throws IOException {
        Map<Kind, byte[]> newest = new EnumMap<>(Kind.class);
        byte[] all;
        try {
            all = Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            return newest;
        }
        if (!Arrays.equals(Arrays.copyOf(all, MAGIC.length), MAGIC)) {
            if (isUnfinished(all)) {
                return newest;
            }
            throw new IOException(
                    path + " was not written by this version of the agent; start the one that wrote it, or"
                            + " move the directory away if the step has ended");
        }
        ByteBuffer bytes = ByteBuffer.wrap(all).position(MAGIC.length);
        while (take(bytes, newest)) {
            end = bytes.position();
        }
        return newest;
    }

    /** Whether the file's directory entry reached the disk without its complete content. */
    private static boolean isUnfinished(byte[] all) {
        return Arrays.equals(all, new byte[all.length])
                || (all.length < MAGIC.length && Arrays.equals(all, Arrays.copyOf(MAGIC, all.length)));
    }

    /** Reads the record at the buffer's position, and returns whether there was one. */
    private static boolean take(ByteBuffer bytes, Map<Kind, byte[]> newest) {
        if (bytes.remaining() < HEADER_BYTES) {
            return false;
        }
        int length = bytes.getInt();
        int checksum = bytes.getInt();
        byte code = bytes.get();
        Optional<Kind> kind = Kind.of(code);
        if (kind.isEmpty() || length < 0 || length > bytes.remaining()) {
            return false;
        }
        byte[] payload = new byte[length];
        bytes.get(payload);
        if (checksum(code, payload) != checksum) {
            return false;
        }
        newest.put(kind.get(), payload);
        return true;
    }

    private static ByteBuffer record(Kind kind, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putInt(payload.length)
                .putInt(checksum(kind.code, payload))
                .put(kind.code)
                .put(payload)
                .flip();
    }

    private static int checksum(byte kind, byte[] payload) {
        CRC32C crc = new CRC32C();
        crc.update(kind);
        crc.update(payload, 0, payload.length);
        return (int) crc.getValue();
    }

    private static void write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        long at = position;
        while (bytes.hasRemaining()) {
            at += channel.write(bytes, at);
        }
    }
}
