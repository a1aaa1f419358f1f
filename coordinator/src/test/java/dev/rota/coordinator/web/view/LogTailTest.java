package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.LogChunk;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTailTest {
    @Test
    void itKeepsTheLastLinesWithoutControlCharacters() {
        LogTail tail = new LogTail();
        for (int i = 0; i < 300; i++) {
            tail.add(LogChunk.newBuilder()
                    .setNode("n1")
                    .setPhase("start")
                    .setText("a" + i + "\n\033[31mb" + i + "\033[0m\u202e\n")
                    .build());
        }

        List<LogTail.Line> lines = tail.lines();

        assertThat(lines).hasSize(200);
        assertThat(lines.get(0).plain()).isEqualTo("00:00:00 n1 start a200");
        assertThat(lines.get(199).text()).isEqualTo("b299");
    }
}
