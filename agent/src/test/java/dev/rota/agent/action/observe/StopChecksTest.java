package dev.rota.agent.action.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.TestRecipes;
import dev.rota.agent.action.Bench;
import dev.rota.agent.action.api.StepContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StopChecksTest {
    private static final String PROVEN = "{run: [x], until: [{file: \"${root}/open\", exists: false}]}";

    @TempDir
    Path dir;

    /** What an observation reports if the phase stop has these actions. */
    private Optional<String> notStopped(String actions) throws InterruptedException {
        StepContext c = new Bench(dir).context;
        StepContext context = new StepContext(
                TestRecipes.withPhases("  stop: {do: [" + actions + "]}\n"),
                c.values(),
                c.user(),
                c.places(),
                c.artifact(),
                Bench.nowhere(),
                65_536,
                0,
                c.clock());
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
}
