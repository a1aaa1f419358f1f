package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.action.configuration.ConfigurationMonitor;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.RememberedValue;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupObservationTest {
    private static final Recipe RECIPE = RecipeLoader.load("""
            format: 1
            recipe: shop
            version: {detect: {run: [cat, "${dir}/version"], capture: '(?<version>.+)'}}
            path: {rule: direct}
            parameters: {dir: {default: /nonexistent}}
            discover: {run: [cat, "${dir}/found"], each: '(?<name>.+)=(?<value>.*)'}
            roles:
              - name: store
                shard: {run: [cat, "${dir}/shard"], capture: '(?<shard>.+)'}
                health: [{run: ["true"]}]
                ok_to_stop: [{run: [sh, -c, 'echo "cause: db2"; echo db3 is fine; exit 1']}]
              - name: web
                health: [{run: [test, "${role}", "=", store]}]
            installed: /nonexistent
            phases: {check: {do: [{run: ["true"]}]}}
            """, "shop.yaml");

    @TempDir
    Path dir;

    @Test
    void theConfigurationOverridesTheInventoryWhichOverridesDiscovery()
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Files.writeString(dir.resolve("found"), "");
        assertThat(observe(Map.of()).getUnhealthyReason()).isEqualTo("the node has no role");

        Files.writeString(dir.resolve("found"), "role=store");
        assertThat(observe(Map.of())).returns("store", Observation::getRole).returns(true, Observation::getHealthy);

        RememberedValue.write(layout().role(), "web");
        assertThat(observe(Map.of())).returns("web", Observation::getRole).returns(false, Observation::getHealthy);
        assertThat(observe(Map.of("role", "sotre")).getUnhealthyReason()).isEqualTo("the recipe has no role 'sotre'");
    }

    @Test
    void theShardIsRememberedOnlyWhileTheProductDoesNotAnswer()
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Map<String, String> store = Map.of("role", "store");
        Files.writeString(dir.resolve("version"), "1.0");
        Files.writeString(dir.resolve("shard"), "a");
        assertThat(observe(store).getShard()).isEqualTo("a");

        Files.delete(dir.resolve("shard"));
        assertThat(observe(store).getShard()).isEmpty();

        Files.delete(dir.resolve("version"));
        assertThat(observe(store).getShard()).isEqualTo("a");
    }

    @Test
    void onlyAMarkedLineNamesTheCauseOfAnObjection()
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        assertThat(observe(Map.of("role", "store")).getStopCausesList()).containsExactly("db2");
    }

    private DataLayout layout() throws IOException {
        return new DataLayout(Files.createDirectories(dir.resolve("data")));
    }

    /** Each call is a new agent process on the same data directory. */
    private Observation observe(Map<String, String> parameters)
            throws ExecutionException, IOException, InterruptedException, TimeoutException {
        Map<String, String> configured = new TreeMap<>(parameters);
        configured.put("dir", dir.toString());
        ArtifactSource none = (sha256, offset, limit, sink) -> {
            throw new ArtifactSource.UnavailableException("there is none");
        };
        Clock clock = Clock.systemUTC();
        ContextFactory contexts =
                new ContextFactory("n1", RECIPE, configured, RunAs.self(), layout(), none, 65_536, 0, clock);
        contexts.parameters().load(layout().data());
        CompletableFuture<Observation> sent = new CompletableFuture<>();
        ExecutorService pool = Executors.newCachedThreadPool();
        try (JobManager jobs = new JobManager(contexts, new TermStore(layout().data()), 1, new JobListener() {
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
                    .request(Observe.newBuilder()
                            .setRequestId(1)
                            .setMaster(true)
                            .setOkToStop(true)
                            .build());
            return sent.get(1, TimeUnit.MINUTES);
        } finally {
            pool.shutdownNow();
        }
    }
}
