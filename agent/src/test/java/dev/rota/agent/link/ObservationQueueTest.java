package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobListener;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservationQueueTest {
    @Test
    void aRefusalAfterADiscoveryTimedOutReportsTheTimeOut(@TempDir Path data)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Recipe recipe = RecipeLoader.load("""
                format: 1
                recipe: shop
                clustered: false
                version: {detect: {run: [echo, "1.0"], capture: '(?<version>.+)'}}
                path: {rule: direct}
                discover: {run: [sh, -c, 'while [ -d "%s" ]; do sleep 1; done'], each: '(?<name>.+)=(?<value>.*)'}
                survey: {run: [echo, unsupported_installation=no unit], each: '(?<name>.+)=(?<value>.*)'}
                health: [{run: ["true"]}]
                installed: /nonexistent
                phases: {check: {do: [{run: ["true"]}]}}
                """.formatted(data), "shop.yaml");

        assertThat(survey(recipe, data).getSurveyError()).contains("cannot query the installation", "timed out");
    }

    @ParameterizedTest
    @CsvSource({
        "echo 3.5, 3.5",
        "echo 3.5; echo 3.5, 3.5",
        "echo 3.5; exit 1, ''",
        "echo 3.5; echo 3.6, ''",
        "echo unknown, ''",
        "true, ''"
    })
    void theDataOfAStoppedProductAnswersWithOneVersionOrNotAtAll(String script, String answer, @TempDir Path data)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Recipe recipe = RecipeLoader.load("""
                format: 1
                recipe: shop
                clustered: false
                version:
                  detect: {run: ["false"], capture: '(?<version>.+)'}
                  data: {run: [sh, -c, "%s"], capture: '(?<version>.+)'}
                path: {rule: direct}
                health: [{run: ["false"]}]
                installed: /nonexistent
                phases: {check: {do: [{run: ["true"]}]}}
                """.formatted(script), "shop.yaml");

        Observation seen = survey(recipe, data);

        assertThat(seen.getDataVersion()).isEqualTo(answer);
        assertThat(seen.getSurveyKnown()).isTrue();
    }

    private static Observation survey(Recipe recipe, Path data)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        ArtifactSource none = (sha256, offset, limit, sink) -> {
            throw new ArtifactSource.UnavailableException("there is none");
        };
        Clock clock = Clock.systemUTC();
        ContextFactory contexts =
                new ContextFactory("n1", recipe, Map.of(), RunAs.self(), new DataLayout(data), none, 65_536, 0, clock);
        contexts.writeFiles();
        CompletableFuture<Observation> sent = new CompletableFuture<>();
        ExecutorService pool = Executors.newCachedThreadPool();
        try (JobManager jobs = new JobManager(contexts, new TermStore(data), 1, new JobListener() {
            @Override
            public void ended(StepResult result) {}

            @Override
            public void progress(StepProgress progress) {}
        })) {
            new ObservationQueue(
                            contexts,
                            jobs.stale(),
                            new ConfigurationMonitor(jobs.snapshots()),
                            jobs.errors(),
                            pool,
                            Runnable::run,
                            sent::complete,
                            clock)
                    .request(
                            Observe.newBuilder().setRequestId(1).setSurvey(true).build());

            return sent.get(1, TimeUnit.MINUTES);
        } finally {
            pool.shutdownNow();
        }
    }
}
