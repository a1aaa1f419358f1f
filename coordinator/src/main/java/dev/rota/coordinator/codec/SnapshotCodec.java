package dev.rota.coordinator.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.wire.journal.v1.SnapshotRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.util.function.Function;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Converts the committed state to and from snapshot bytes. */
public final class SnapshotCodec {
    /** The uncompressed size limit: about fifty times the state of a busy installation, and less than the heap. */
    public static final int MAX_CONTENT_BYTES = 256 << 20;

    private SnapshotCodec() {}

    /**
     * Encodes a snapshot. Equal states give equal bytes on the same Java version; another version may compress differently.
     *
     * @throws IllegalStateException if the state is larger than {@link #decode} accepts
     */
    static byte[] encode(CoordinatorState state, int format, long head) {
        ByteString.Output compressed = ByteString.newOutput();
        Deflater deflater = new Deflater();
        try (DeflaterOutputStream deflating = new DeflaterOutputStream(compressed, deflater, 1 << 16)) {
            BoundedOutput content = new BoundedOutput(deflating, MAX_CONTENT_BYTES);
            StateCodec.write(state, format, content);
            deflating.finish();
            return SnapshotRecord.newBuilder()
                    .setFormat(format)
                    .setHead(head)
                    .setContentBytes(content.written())
                    .setContent(compressed.toByteString())
                    .build()
                    .toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deflater.end();
        }
    }

    /**
     * Decodes a snapshot.
     *
     * @throws IllegalArgumentException if this version cannot read it
     */
    public static CoordinatorState decode(byte[] bytes) {
        return decode(bytes, StateCodec::decode);
    }

    static <T> T decode(byte[] bytes, Function<StateRecord, T> reader) {
        SnapshotRecord r = parse(bytes);
        if (Long.compareUnsigned(r.getContentBytes(), MAX_CONTENT_BYTES) > 0) {
            throw new IllegalArgumentException("the snapshot contains " + Long.toUnsignedString(r.getContentBytes())
                    + " bytes, more than the limit of " + MAX_CONTENT_BYTES);
        }
        try {
            return reader.apply(content(r));
        } catch (IOException | ArithmeticException | DateTimeException e) {
            throw new IllegalArgumentException("the snapshot is damaged: " + e.getMessage(), e);
        }
    }

    static SnapshotRecord parse(byte[] bytes) {
        try {
            SnapshotRecord record = SnapshotRecord.parseFrom(UnsafeByteOperations.unsafeWrap(bytes));
            FeatureLevel.requireReadable("snapshot", record.getFormat());
            return record;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a snapshot: " + e.getMessage(), e);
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
