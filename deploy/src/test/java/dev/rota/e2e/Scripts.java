package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.demo.Harness;
import dev.rota.demo.Json;
import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs the scripts in {@code deploy} as a user does. */
final class Scripts {
    private static final Duration WITHIN = Duration.ofMinutes(45);

    private Scripts() {}

    /** Runs a shell command in the repository, and returns its output. Skips the test if this machine cannot have the product. */
    static String run(Path directory, int exit, String command) throws IOException, InterruptedException {
        try (Processes processes = new Processes(directory)) {
            Processes.Outcome outcome = processes.run(List.of("sh", "-c", command), Scene.repository(), WITHIN);
            assumeFalse(outcome.exit() == Harness.UNAVAILABLE, outcome.output());
            assertThat(outcome.exit()).as("%s:%n%s", command, outcome.output()).isEqualTo(exit);
            return outcome.output();
        }
    }

    /**
     * Runs a script with {@code --report} and checks the report.
     *
     * @param figures the expected fields, as {@code NAME=VALUE} separated by spaces
     */
    static void check(Path directory, String script, int exit, String figures)
            throws IOException, InterruptedException {
        Path file = directory.resolve("report.json");
        String output = run(directory, exit, "exec deploy/" + script + " --report '" + file + "'");
        var report = Json.parse(Files.readString(file));
        Map<String, String> expected = new TreeMap<>();
        Map<String, String> found = new TreeMap<>();
        for (String figure : figures.split(" +", -1)) {
            String[] parts = figure.split("=", 2);
            expected.put(parts[0], parts[1]);
            found.put(parts[0], Json.text(report, parts[0]));
        }
        assertThat(found).as("%s:%n%s", script, output).isEqualTo(expected);
    }
}
