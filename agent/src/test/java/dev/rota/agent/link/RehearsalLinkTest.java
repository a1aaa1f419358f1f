package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.RehearsalSite;
import dev.rota.agent.action.account.AccountNames;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.rehearsal.RehearsalManager;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import dev.rota.internal.KnownCoordinators;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.Artifact;
import dev.rota.wire.agent.v1.CancelRehearsal;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.RehearsalHop;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a coordinator can rely on when it asks for a rehearsal. */
class RehearsalLinkTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path dir;

    private final ExecutorService pool = Executors.newCachedThreadPool();
    private FakeCoordinator coordinator;
    private RehearsalSite site;
    private Recipe recipe;
    private CoordinatorLink link;
    private JobManager jobs;

    @BeforeEach
    void start() throws IOException {
        String name = UUID.randomUUID() + ":1";
        coordinator = new FakeCoordinator(name);
        site = new RehearsalSite(dir);
        site.set("stage", "{do: [{fetch: artifact}, {run: [grep, release, \"${artifact.file}\"]}]}")
                .shell("backup", """
                        echo >> "$ROOT/backups"
                        until [ -e "$ROOT/go" ]; do sleep 0.1; done
                        cp "$ROOT/data/schema" "$1/backup"
                        """);
        recipe = RecipeLoader.load(site.recipe());
        TermStore terms = new TermStore(Files.createDirectories(dir.resolve("data")));
        link = new CoordinatorLink(
                new AgentIdentity("n1", "1", recipe.name(), recipe.digest(), "boot", "one"),
                new KnownCoordinators(List.of(name), Path.of("/dev/null")),
                (target, executor) -> InProcessChannelBuilder.forName(target)
                        .executor(executor)
                        .build(),
                terms,
                Executors.newSingleThreadScheduledExecutor(),
                new SplittableRandom(1));
        ContextFactory contexts = new ContextFactory(
                "n1",
                recipe,
                Map.of("root", site.production().toString()),
                RunAs.self(),
                new DataLayout(dir.resolve("data")),
                link.artifacts(),
                1 << 20,
                0,
                Clock.systemUTC());
        jobs = new JobManager(contexts, terms, 10, link);
        link.start(
                jobs,
                contexts,
                sender -> new RehearsalManager(jobs, terms, RehearsalSettings.DEFAULT, sender),
                new TestAccountRequests(contexts, new AccountNames(Path.of("ca.pem"))),
                pool,
                Clock.systemUTC());
    }

    @AfterEach
    void stop() {
        link.close();
        jobs.close();
        coordinator.close();
        pool.shutdownNow();
        await().atMost(PATIENCE)
                .until(() -> !jobs.busy()
                        && RehearsalSite.copies(dir.resolve("data")).isEmpty());
    }

    private Rehearse.Builder order(String id) {
        byte[] artifact = "release".getBytes(StandardCharsets.UTF_8);
        coordinator.artifacts.put(Digest.sha256(artifact), artifact);
        return Rehearse.newBuilder()
                .setId(id)
                .setTerm(1)
                .setRecipe(recipe.name())
                .setRecipeDigest(recipe.digest())
                .addHops(RehearsalHop.newBuilder()
                        .putValues("release.version", "2.0")
                        .setArtifact(Artifact.newBuilder()
                                .setSha256(Digest.sha256(artifact))
                                .setSizeBytes(artifact.length)
                                .setFileName("release.txt")));
    }

    private void send(Rehearse.Builder order) {
        coordinator.send(CoordinatorMessage.newBuilder().setRehearse(order).build());
    }

    private void cancel(String id, long term) {
        coordinator.send(CoordinatorMessage.newBuilder()
                .setCancelRehearsal(CancelRehearsal.newBuilder().setId(id).setTerm(term))
                .build());
    }

    /** Starts a step that does not end by itself. */
    private void step() {
        coordinator.order(RunStep.newBuilder()
                .setId(StepId.newBuilder()
                        .setRolloutId("shop-1")
                        .setNode("n1")
                        .setPhase("check")
                        .setAttempt(1))
                .setTerm(1)
                .setRecipe(recipe.name())
                .setRecipeDigest(recipe.digest())
                .build());
    }

    private List<RehearsalResult> results(String id) {
        return coordinator.received.stream()
                .map(AgentMessage::getRehearsalResult)
                .filter(result -> result.getId().equals(id))
                .toList();
    }

    private String outcome(String id) {
        await().atMost(PATIENCE).until(() -> !results(id).isEmpty());
        RehearsalResult result = results(id).get(0);
        return (result.getOutcome().name().replace("REHEARSAL_OUTCOME_", "") + " " + result.getCode()).strip();
    }

    private void startAndAwaitBackup(String id) throws IOException, InterruptedException {
        RehearsalSite.assumeIsolation();
        Files.deleteIfExists(site.production().resolve("backups"));
        send(order(id));
        await().atMost(PATIENCE).until(() -> Files.exists(site.production().resolve("backups")));
    }

    @Test
    void requestsThatStartNothing() throws IOException {
        send(order("stale").setTerm(0));
        send(order("other").setRecipeDigest("0"));
        assertThat(outcome("stale")).isEqualTo("REFUSED STALE_TERM");
        assertThat(outcome("other")).isEqualTo("REFUSED RECIPE_MISMATCH");
        send(order("empty").clearHops());
        assertThat(outcome("empty")).isEqualTo("REFUSED BAD_REQUEST");
        send(order("forgotten").setResend(true));
        assertThat(outcome("forgotten")).isEqualTo("INTERRUPTED LOST");
        site.set("left_out", "[more]").recipe();
        send(order("edited"));
        assertThat(outcome("edited")).isEqualTo("REFUSED RECIPE_MISMATCH");
        step();
        send(order("late"));
        assertThat(outcome("late")).isEqualTo("REFUSED BUSY");
    }

    @Test
    @Tag("soak")
    void itRunsOnceAndItsResultSurvivesAReconnect() throws IOException, InterruptedException {
        startAndAwaitBackup("a");
        cancel("a", 0);
        send(order("a").setResend(true));
        send(order("b"));
        assertThat(outcome("b")).isEqualTo("REFUSED BUSY");
        Files.createFile(site.production().resolve("go"));
        assertThat(outcome("a")).isEqualTo("PASSED");

        coordinator.drop();
        await().atMost(PATIENCE).until(() -> results("a").size() >= 2);
        send(order("a").setResend(true));
        await().atMost(PATIENCE).until(() -> results("a").size() >= 3);

        assertThat(results("a")).containsOnly(results("a").get(0));
        assertThat(Files.readAllLines(site.production().resolve("backups"))).hasSize(1);
        assertThat(coordinator.received)
                .extracting(message -> message.getRehearsalProgress().getStage())
                .containsSubsequence("stage", "backup", "restore", "schema", "start", "schema", "cleanup");
    }

    @Test
    @Tag("soak")
    void aCancellationOrARealStepEndsIt() throws IOException, InterruptedException {
        startAndAwaitBackup("a");
        cancel("a", 1);
        assertThat(outcome("a")).isEqualTo("INTERRUPTED CANCELLED");

        startAndAwaitBackup("b");
        step();
        assertThat(outcome("b")).isEqualTo("INTERRUPTED CANCELLED");
        assertThat(results("b").get(0).getMessage()).contains("shop-1");
        assertThat(RehearsalSite.copies(dir.resolve("data"))).isEmpty();
    }
}
