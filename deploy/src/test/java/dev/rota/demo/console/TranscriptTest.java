package dev.rota.demo.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TranscriptTest {
    private static final String STEP = "12:00:02Z  n1  backup    done       2.19s";
    private static final String FIRST = "12:00:09Z  n1  turn      done       9.00s";
    private static final String HELD = "12:00:11Z  n2  turn      held       turn done";
    private static final String SECOND = "12:00:20Z  n2  turn      rolled back";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    private Transcript play(boolean verbose) {
        Transcript transcript = new Transcript(new PrintStream(bytes, true, UTF_8), verbose);
        run(transcript, "releases add sample 1.1", "added");
        transcript.detail("detail");
        run(transcript, "plan show P", "the plan");
        run(transcript, "apply P --wait", STEP, FIRST, HELD);
        run(transcript, "why shop", "evidence");
        transcript.story("story");
        run(transcript, "rollouts retry shop", "retried");
        run(transcript, "rollouts watch shop", FIRST, SECOND);
        return transcript;
    }

    private static void run(Transcript transcript, String command, String... output) {
        List.of(output).forEach(transcript.command(List.of(command.split(" ", -1))));
    }

    private List<String> printed() {
        return bytes.toString(UTF_8).lines().toList();
    }

    @Test
    void printsThePlanTheAnswersAndEachEndedTurnOnce() {
        play(false);
        assertThat(printed())
                .containsExactly(
                        "the plan", "$ rota apply P --wait", FIRST, "story", "$ rota rollouts retry shop", SECOND);
    }

    @Test
    void printsTheTurnsOfASecondRollout() {
        run(play(false), "apply Q --wait", FIRST);
        assertThat(printed()).endsWith("$ rota apply Q --wait", FIRST);
    }

    @Test
    void verbosePrintsEverythingOnce() {
        play(true).diagnose(directory.resolve("demo.log"));
        assertThat(printed())
                .hasSize(17)
                .containsSubsequence("$ rota releases add sample 1.1", "added", "detail", STEP, HELD, "evidence");
    }

    @Test
    void aFailurePrintsAndSavesTheDetails() throws IOException {
        Path file = directory.resolve("demo.log");
        play(false).diagnose(file);
        assertThat(printed()).contains("  | evidence").endsWith("demo: the full output is in " + file);
        assertThat(Files.readAllLines(file)).hasSize(17);
    }
}
