package dev.rota.coordinator.legacy.format;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.rota.coordinator.legacy.ledger.CoordinatorState;
import dev.rota.wire.journal.v1.SnapshotRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.util.zip.InflaterInputStream;

/** Frozen copy of {@code codec.SnapshotCodec} as of journal format 6. */
public final class SnapshotCodec {
    public static final int MAX_CONTENT_BYTES = 256 << 20;

    private SnapshotCodec() {}

    public static CoordinatorState decode(byte[] bytes) {
        SnapshotRecord r;
        try {
            r = SnapshotRecord.parseFrom(UnsafeByteOperations.unsafeWrap(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a snapshot: " + e.getMessage(), e);
        }
        if (Long.compareUnsigned(r.getContentBytes(), MAX_CONTENT_BYTES) > 0) {
            throw new IllegalArgumentException("the snapshot holds " + Long.toUnsignedString(r.getContentBytes())
                    + " bytes, more than the " + MAX_CONTENT_BYTES + " that are read");
        }
        try {
            return StateCodec.decode(content(r));
        } catch (IOException | ArithmeticException | DateTimeException e) {
            throw new IllegalArgumentException("the snapshot is damaged: " + e.getMessage(), e);
        }
    }

    private static StateRecord content(SnapshotRecord r) throws IOException {
        try (InputStream inflating = new InflaterInputStream(r.getContent().newInput());
                BoundedInput content = new BoundedInput(inflating, r.getContentBytes())) {
            StateRecord state = StateRecord.parseFrom(content);
            if (content.left() > 0) {
                throw new IOException("it ends " + content.left() + " bytes early");
            }
            return state;
        }
    }
}
