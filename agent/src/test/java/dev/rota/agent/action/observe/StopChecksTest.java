package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.secret.KnownSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopChecksTest {
    private static final String PROVEN = "{run: [x], until: [{file: \"${root}/open\", exists: false}]}";

    @TempDir
    Path dir;

    private StepContext context(String phases) {
        StepContext c = new Bench(dir).context;
        return new StepContext(
                TestRecipes.withPhases(phases),
                c.values(),
                c.user(),
                c.places(),
                c.artifact(),
                Bench.nowhere(),
                65_536,
                0,
                c.clock());
    }

    /** What an observation reports if the phase stop has these actions. */
    private Optional<String> notStopped(String actions) throws InterruptedException {
        StepContext context = context("  stop: {do: [" + actions + "]}\n");
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            return new ProductObserver(context, pool).observe(false).notStopped();
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void theConditionsAreEvaluatedOnlyWhileTheProductDoesNotAnswer() throws IOException, InterruptedException {
        assertThat(notStopped(PROVEN)).contains("");
        Files.createFile(dir.resolve("open"));
        assertThat(notStopped(PROVEN)).contains(dir + "/open exists");
        Files.writeString(dir.resolve("version"), "1.2");
        assertThat(notStopped(PROVEN)).isEmpty();
    }

    @Test
    void stoppingADaemonImpliesThatItsProcessIsGone() throws IOException, InterruptedException {
        String daemon = "{service: {stop: \"${root}/pid\"}}";

        assertThat(notStopped(daemon)).contains("");
        Files.writeString(dir.resolve("pid"), "" + ProcessHandle.current().pid());
        assertThat(notStopped(daemon).orElseThrow()).contains("expected no process");
    }

    @Test
    void nothingIsProvenUnlessTheLastActionIs() throws IOException, InterruptedException {
        assertThat(notStopped("{run: [x]}")).isEmpty();
        assertThat(notStopped("{run: [x], until: [{file: \"/${release.version}\", exists: false}]}"))
                .isEmpty();
        assertThat(notStopped(PROVEN + ", {run: [x]}")).isEmpty();
        Files.createFile(dir.resolve("open"));
        assertThat(notStopped(PROVEN + ", {run: [x]}")).contains(dir + "/open exists");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            service: {unit: a, do: start}     | service: {unit: a, do: stop}                 | true
            run: [x], until: [{version: "1"}] | run: [x], until: [{run: [gone]}]             | true
            run: [x]                          | service: {stop: /pid}                        | false
            run: [x], until: [{version: "1"}] | run: [x], until: [{file: /a, exists: false}] | false
            """)
    void onlyAProcessThatWasThereCanHaveExited(String start, String stop, boolean proven) throws InterruptedException {
        StepContext context = context("  stop: {do: [{" + stop + "}]}\n  start: {do: [{" + start + "}]}\n");
        assertThat(StopChecks.provesExit(context)).isEqualTo(proven);
    }

    @Test
    void aFailingLivenessConditionOfVerifyShowsAnExit() throws IOException, InterruptedException {
        String action = "{do: [{wait: true, until: [{version: \"1\"}], alive: [{file: \"${root}/up\"}]}]}\n";
        assertThat(StopChecks.failsLiveness(context("  start: " + action))).isFalse();
        StepContext context = context("  verify: " + action);
        assertThat(StopChecks.failsLiveness(context)).isTrue();
        Files.createFile(dir.resolve("up"));
        assertThat(StopChecks.failsLiveness(context)).isFalse();
    }

    @Test
    void theLogOfAServiceIsRedactedBeforeItIsCut() throws IOException, InterruptedException {
        StepContext context = context("  start: {do: [{service: {start: [x], pid: /pid, log: \"${root}/log\"}}]}\n");
        assertThat(ProductLog.tail(context)).isEmpty();
        KnownSecrets.add(List.of("Zq7-long-secret-of-the-log"));
        String padding = "x".repeat(289) + " ";
        Files.writeString(dir.resolve("log"), "old\n".repeat(500) + padding + "Zq7-long-secret-of-the-log\n");
        assertThat(ProductLog.tail(context)).hasSize(10).endsWith(padding + "***");
    }
}
