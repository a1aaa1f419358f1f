package dev.rota.agent.action.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgressTest {
    private Instant now = Instant.EPOCH;
    private final List<Optional<Progress.Sample>> samples = new ArrayList<>();
    private final Progress progress = new Progress(() -> now, samples::add);

    private static Optional<Progress.Sample> sample(String activity, long done, long total, long secondsLeft) {
        return Optional.of(new Progress.Sample(activity, done, total, Duration.ofSeconds(secondsLeft)));
    }

    @Test
    void aShortTransferReportsNothing() {
        try (ProgressMeter meter = progress.start("x", 100)) {
            meter.add(100);
        }
        assertThat(samples).isEmpty();
    }

    @Test
    void resumedBytesDoNotRaiseTheRateAndAnExceededTotalIsUnknown() {
        try (ProgressMeter meter = progress.start("x", 1000)) {
            meter.skip(500);
            now = now.plusSeconds(10);
            meter.add(100);
            meter.add(100);
            now = now.plusSeconds(10);
            meter.add(400);
        }
        assertThat(samples).containsExactly(sample("x", 600, 1000, 40), sample("x", 1100, 0, 0), Optional.empty());
    }

    @Test
    void aCommandThatWritesAndReadsADumpIsMeasured(@TempDir Path backups) throws Exception {
        String script = """
                step() { echo; read -r _; }
                (exec 3>db.sql; step; printf '%099d\\n' 1 2 3 4 >&3; step; exec 3<db.sql; step; read -r _ <&3; step)
                exit
                """;
        Process shell = new ProcessBuilder("sh", "-c", script)
                .directory(backups.toFile())
                .start();
        try (DumpMonitor monitor = new DumpMonitor(backups, progress);
                BufferedReader steps = shell.inputReader();
                var proceed = shell.getOutputStream()) {
            while (steps.readLine() != null) {
                now = now.plusSeconds(2);
                monitor.sample(shell.toHandle());
                proceed.write('\n');
                proceed.flush();
            }
        }
        assertThat(samples)
                .containsExactly(
                        sample("writing db.sql", 400, 0, 0),
                        Optional.empty(),
                        sample("reading db.sql", 100, 400, 6),
                        Optional.empty());
    }
}
