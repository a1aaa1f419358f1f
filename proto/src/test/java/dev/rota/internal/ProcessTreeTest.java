package dev.rota.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessTreeTest {
    @Test
    void aChildThatIgnoresTermAndOutlivesItsParentIsKilled() throws IOException, InterruptedException {
        Process parent =
                new ProcessBuilder("sh", "-c", "sh -c 'trap \"\" TERM; echo $$; exec sleep 600' & wait").start();
        try (BufferedReader output = parent.inputReader()) {
            long child = Long.parseLong(output.readLine());

            ProcessTree.end(List.of(parent.pid()), Duration.ofMillis(100));

            assertThat(List.of(parent.pid(), child)).noneMatch(ProcessTable::runs);
        }
    }
}
