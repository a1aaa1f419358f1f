package dev.rota.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.wire.journal.v1.SnapshotRecord;
import dev.rota.wire.journal.v1.StateRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots as earlier releases wrote them. */
class SnapshotFormatTest {
    private static final String SNAPSHOT = "snapshot";
    private static final String CONTENT = "content";

    private static Map<String, byte[]> golden(int format) throws IOException {
        return GoldenBytes.with("snapshot/format-" + format + ".txt", Map.of());
    }

    private static byte[] golden(int format, String name) throws IOException {
        return Objects.requireNonNull(golden(format).get(name));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void eachFormatIsReadAsEver(int format) throws IOException {
        CoordinatorState state = SnapshotCodec.decode(golden(format, SNAPSHOT));

        GoldenBytes.means("snapshot/format-" + format + "-values.txt", Map.of("state", state));
        assertThat(JournalState.restore(
                                JournalState.restore(golden(format, SNAPSHOT)).snapshot())
                        .state())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void fieldsOfALaterVersionArePassedOver(int format) throws IOException {
        byte[] content =
                LaterVersion.of(StateRecord.parseFrom(golden(format, CONTENT))).toByteArray();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
            out.write(content);
        }
        SnapshotRecord later = SnapshotRecord.newBuilder()
                .setFormat(format)
                .setContentBytes(content.length)
                .setContent(ByteString.copyFrom(compressed.toByteArray()))
                .build();

        assertThat(SnapshotCodec.decode(LaterVersion.of(later).toByteArray()))
                .isEqualTo(SnapshotCodec.decode(golden(format, SNAPSHOT)));
    }
}
