package dev.rota.coordinator.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.port.audit.StepLogFiles.Piece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplicatedStepLogsTest {
    private static final List<String> ROLLOUTS = List.of("chat-1");

    @TempDir
    Path directory;

    @Test
    void copiesPassFromOneCoordinatorToTheNextAndMergeInTheOrderOfTime() throws IOException {
        try (ReplicatedStepLogs first = open("c1");
                ReplicatedStepLogs second = open("c2");
                ReplicatedStepLogs third = open("c3")) {
            append(first, 1, "one");
            copy(first, second);
            append(second, 2, "two");
            append(first, 3, "three");
            assertThat(texts(second)).containsExactly("one", "two");
            copy(first, second);
            copy(second, third);
            copy(third, first);

            for (ReplicatedStepLogs logs : List.of(first, second, third)) {
                assertThat(texts(logs)).containsExactly("one", "two", "three");
            }
        }
        try (ReplicatedStepLogs restarted = open("c3")) {
            assertThat(texts(restarted)).containsExactly("one", "two", "three");
            restarted.retain(List.of("chat-2"));
            assertThat(texts(restarted)).isEmpty();
        }
    }

    @Test
    void aCoordinatorsOwnLogIsDeletedWithItsRollout() throws IOException {
        try (ReplicatedStepLogs logs = open("c1")) {
            append(logs, 1, "one");
            logs.retain(ROLLOUTS);
            assertThat(texts(logs)).containsExactly("one");
            logs.retain(List.of("chat-2"));
            assertThat(texts(logs)).isEmpty();
            assertThat(directory.resolve("c1/logs")).isEmptyDirectory();
        }
    }

    @Test
    void onlyTheLogsThatWereReadLastStayInMemory() throws IOException {
        try (ReplicatedStepLogs logs = open("c1")) {
            Path file = directory.resolve("c1/logs/chat-1.log");
            append(logs, 1, "one");
            Files.write(file, new byte[0]);
            assertThat(texts(logs)).as("appending caches nothing").isEmpty();

            append(logs, 2, "two");
            Files.write(file, new byte[0]);
            assertThat(texts(logs)).containsExactly("two");
            for (int i = 2; i < 10; i++) {
                assertThat(logs.read("chat-" + i)).isEmpty();
            }
            assertThat(texts(logs)).isEmpty();
        }
    }

    @Test
    void aCopyKeepsTheOrderOfItsOrigin() throws IOException {
        try (ReplicatedStepLogs first = open("c1");
                ReplicatedStepLogs second = open("c2")) {
            append(first, 2, "written first");
            append(first, 1, "committed later");
            copy(first, second);

            assertThat(texts(second)).containsExactly("written first", "committed later");
        }
    }

    @Test
    void aLargeLogArrivesInBoundedPiecesAndARepeatedPieceIsIgnored() throws IOException {
        try (ReplicatedStepLogs first = open("c1");
                ReplicatedStepLogs second = open("c2")) {
            for (int i = 1; i <= 5; i++) {
                append(first, i, Integer.toString(i).repeat(500_000));
            }
            Piece piece = first.beyond(ROLLOUTS, Map.of()).get(0);

            assertThat(piece.data().size()).isEqualTo(1 << 20);
            assertThat(second.extend(piece)).isTrue();
            assertThat(second.extend(piece)).isFalse();
            copy(first, second);
            assertThat(second.read("chat-1")).isEqualTo(first.read("chat-1"));
        }
    }

    @Test
    void aNameCannotLeaveTheDirectory() throws IOException {
        try (ReplicatedStepLogs logs = open("c1")) {
            for (String name : List.of("../chat-1", "0123456789abcdef/../../x", "chat-1")) {
                assertThatThrownBy(() -> logs.extend(new Piece(name, 0, ByteString.copyFromUtf8("x"))))
                        .hasMessageContaining("is not the name of a step log");
            }
        }
    }

    private ReplicatedStepLogs open(String name) throws IOException {
        return new ReplicatedStepLogs(directory.resolve(name + "/logs"), directory.resolve(name + "/copies"));
    }

    private static void append(ReplicatedStepLogs logs, int second, String text) {
        logs.append(new StepKey("chat-1", "n" + second, Phase.STOP, 1), Instant.ofEpochSecond(second), text);
    }

    private static void copy(ReplicatedStepLogs from, ReplicatedStepLogs to) throws IOException {
        for (List<Piece> pieces = from.beyond(ROLLOUTS, to.sizes(ROLLOUTS));
                !pieces.isEmpty();
                pieces = from.beyond(ROLLOUTS, to.sizes(ROLLOUTS))) {
            for (Piece piece : pieces) {
                assertThat(to.extend(piece)).isTrue();
            }
        }
    }

    private static List<String> texts(ReplicatedStepLogs logs) {
        return logs.read("chat-1").stream().map(StepLogs.Chunk::text).toList();
    }
}
