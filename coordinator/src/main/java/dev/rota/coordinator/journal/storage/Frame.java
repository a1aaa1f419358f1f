package dev.rota.coordinator.journal.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The payload of a log record: a runtime entry or an internal journal marker. */
public final class Frame {
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 2;

    /** The frame type. Its number is stored in the record. */
    public enum Kind {
        /** The marker that a new leader appends at the start of its term. */
        EPOCH(0),
        ENTRY(1),
        /** The voters from this record on. */
        ROSTER(2),
        /** A no-op that is committed to confirm that this member still leads. */
        BARRIER(3);

        private final byte number;

        Kind(int number) {
            this.number = (byte) number;
        }
    }

    private final Kind kind;
    private final byte[] payload;

    private Frame(Kind kind, byte[] payload) {
        this.kind = kind;
        this.payload = payload;
    }

    public static Frame entry(byte[] payload) {
        return new Frame(Kind.ENTRY, payload);
    }

    public static Frame epoch(long term) {
        return new Frame(
                Kind.EPOCH, ByteBuffer.allocate(Long.BYTES).putLong(term).array());
    }

    public static Frame barrier() {
        return new Frame(Kind.BARRIER, new byte[0]);
    }

    public static Frame roster(Roster roster) {
        return new Frame(Kind.ROSTER, roster.toBytes());
    }

    public Kind kind() {
        return kind;
    }

    /** The term of an epoch. */
    public long term() {
        return ByteBuffer.wrap(payload).getLong();
    }

    /** The voters in a roster frame. */
    public Roster roster() throws IOException {
        return Roster.parse(ByteBuffer.wrap(payload));
    }

    public byte[] payload() {
        return payload;
    }

    public byte[] toBytes() {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .put(VERSION)
                .put(kind.number)
                .put(payload)
                .array();
    }

    /** Whether the bytes are a roster frame. */
    public static boolean isRoster(byte[] data) {
        return data.length >= HEADER_BYTES && data[1] == Kind.ROSTER.number;
    }

    /** Whether the bytes are a barrier frame. */
    public static boolean isBarrier(byte[] data) {
        return data.length >= HEADER_BYTES && data[1] == Kind.BARRIER.number;
    }

    public static Frame parse(byte[] data) throws IOException {
        if (data.length < HEADER_BYTES || data[0] != VERSION) {
            throw new IOException("a journal record has the format " + (data.length == 0 ? "(none)" : data[0])
                    + ", this version of Rota reads " + VERSION + "; start the version that wrote it");
        }
        for (Kind kind : Kind.values()) {
            boolean whole = kind != Kind.EPOCH || data.length == HEADER_BYTES + Long.BYTES;
            if (kind.number == data[1] && whole) {
                return new Frame(kind, Arrays.copyOfRange(data, HEADER_BYTES, data.length));
            }
        }
        throw new IOException("a journal record has the unknown kind " + data[1] + "; start the version that wrote it");
    }
}
