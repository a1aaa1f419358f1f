package dev.rota.agent.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.agent.action.account.AccountNames;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.agent.job.BackupStore;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.JobManager;
import dev.rota.agent.job.StepTargets;
import dev.rota.agent.job.rehearsal.RehearsalManager;
import dev.rota.agent.job.store.TermStore;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.recipe.Recipe;
import dev.rota.internal.KnownCoordinators;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Observe;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent with two revisions of a recipe, whose scripts print 1.0 and 2.0. */
class RecipeRevisionsTest {
    private static final Recipe EARLIER = revision("1.0");
    private static final Recipe CURRENT = revision("2.0");

    private final ExecutorService pool = Executors.newCachedThreadPool();
    private final Path data;
    private final FakeCoordinator coordinator;
    private final CoordinatorLink link;
    private final JobManager jobs;

    RecipeRevisionsTest(@TempDir Path data) throws IOException {
        this.data = data;
        String address = UUID.randomUUID() + ":1";
        coordinator = new FakeCoordinator(address);
        TermStore terms = new TermStore(data);
        link = new CoordinatorLink(
                new AgentIdentity("n1", "1", "shop", CURRENT.digest(), "boot", "one"),
                new KnownCoordinators(List.of(address), Path.of("/dev/null")),
                (target, executor) -> InProcessChannelBuilder.forName(target)
                        .executor(executor)
                        .build(),
                terms,
                Executors.newSingleThreadScheduledExecutor(),
                new SplittableRandom(1));
        StepTargets subjects = new StepTargets(contexts(CURRENT), Optional.empty(), List.of(contexts(EARLIER)));
        jobs = new JobManager(subjects, terms, 10, new BackupStore(new DataLayout(data), 1), link);
        link.start(
                jobs,
                subjects.product(),
                sender -> new RehearsalManager(jobs, terms, RehearsalSettings.DEFAULT, sender),
                new TestAccountRequests(subjects.product(), new AccountNames(Path.of("ca.pem"))),
                pool,
                Clock.systemUTC());
        await().until(() -> coordinator.count(AgentMessage::hasObservation) > 0);
    }

    private static Recipe revision(String output) {
        return RecipeLoader.load("""
                format: 1
                recipe: shop
                parameters: {root: {about: The directory.}}
                version: {detect: {run: [sh, "${script.print}"], capture: '(?<version>.+)'}}
                path: {rule: direct}
                members: none
                health: [{file: "${root}"}]
                installed: "${root}/current"
                phases: {check: {do: [{run: [sh, -c, 'sh "$0" >>"$1"', "${script.print}", "${root}/ran"]}]}}
                scripts: {print: echo %s}
                """.formatted(output), "shop.yaml");
    }

    private ContextFactory contexts(Recipe recipe) {
        return new ContextFactory(
                "n1",
                recipe,
                Map.of("root", data.toString()),
                RunAs.self(),
                new DataLayout(data),
                link.artifacts(),
                65_536,
                0,
                Clock.systemUTC());
    }

    @AfterEach
    void stop() throws Exception {
        link.close();
        jobs.close();
        coordinator.close();
        pool.shutdownNow();
    }

    @Test
    void runsTheRevisionThatAStepNamesAndNoUnknownOne() {
        assertThat(coordinator.received.get(0).getHello().getRecipeRevisionsList())
                .containsExactlyInAnyOrder(EARLIER.digest(), CURRENT.digest());
        assertThat(errorOfStep(1, EARLIER)).isEmpty();
        assertThat(errorOfStep(2, CURRENT)).isEmpty();
        assertThat(errorOfStep(3, revision("3.0"))).isEqualTo("RECIPE_MISMATCH");
        assertThat(data.resolve("ran")).hasContent("1.0\n2.0");
    }

    @Test
    void observesWithTheRequestedRevision() {
        assertThat(observedVersion(1, EARLIER.digest())).contains("1.0");
        assertThat(observedVersion(2, "")).contains("2.0");
    }

    private String errorOfStep(int attempt, Recipe recipe) {
        StepId id = StepId.newBuilder()
                .setRolloutId("r1")
                .setNode("n1")
                .setPhase("check")
                .setAttempt(attempt)
                .build();
        coordinator.order(RunStep.newBuilder()
                .setId(id)
                .setTerm(1)
                .setRecipe("shop")
                .setRecipeDigest(recipe.digest())
                .build());
        return coordinator.awaitResult(id).getCode();
    }

    private Optional<String> observedVersion(long request, String digest) {
        coordinator.send(CoordinatorMessage.newBuilder()
                .setObserve(Observe.newBuilder().setRequestId(request).setRecipeDigest(digest))
                .build());
        return await().until(
                        () -> coordinator.received.stream()
                                .filter(message -> message.getObservation().getRequestId() == request)
                                .map(message -> message.getObservation().getRunningVersion())
                                .findFirst(),
                        Optional::isPresent);
    }
}
