package dev.rota.coordinator.runtime.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.CoordinatorTest;
import dev.rota.coordinator.runtime.FakeAgents;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.runtime.planning.PlanRequirement;
import dev.rota.wire.agent.v1.StepOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts and reloads from the operator's request to their end. */
class StayingPlansTest {
    private static final String ARCHIVE = "c".repeat(64);
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: ["/bin/version"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: {run: ["/bin/members"], each: '(?<member>\\S+)'}
            member: "${node.name}"
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}
            phases:
              stop: {do: [{run: ["/bin/stop"]}]}
              install: {do: [{link: {path: /opt/shop/current, to: /opt/shop/next}}]}
              start: {do: [{run: ["/bin/start"]}]}
            """ + Reloads.MODULES;

    @TempDir
    private Path directory;

    private final MemoryArtifacts store = new MemoryArtifacts().with(ARCHIVE, new byte[3]);
    private Coordinator coordinator;
    private PlanCreation operations;
    private Catalogue catalogue;

    private FakeAgents agents;

    @BeforeEach
    void start() throws Exception {
        Files.writeString(directory.resolve("shop.yaml"), RECIPE);
        CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
        coordinator = new Coordinator(
                new MemoryJournal(MemoryJournal.empty(), 1),
                relay,
                new Inventory(List.of(new Inventory.Cluster(
                        "chat",
                        "shop",
                        NODES.stream().map(n -> new Inventory.Node(n, "")).toList(),
                        new TreeMap<>()))),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                Recipes.load(directory),
                new CoordinatorTest.NoLogs(),
                () -> Instant.now().truncatedTo(ChronoUnit.MICROS),
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        coordinator.start();
        agents = new FakeAgents("", RecipeLoader.load(RECIPE, "shop").digest(), coordinator, "1.0", NODES);
        relay.to(agents);
        operations = coordinator.newOperations(store, product -> NoteSource.NONE, Runnable::run);
        agents.connectAll(coordinator);
        catalogue = coordinator.newCatalogue(store, ArtifactReplication.ALONE);
    }

    @AfterEach
    void stop() {
        coordinator.close();
    }

    private static PlanRequest request(OperationRequest operation) {
        return PlanRequests.of("chat", operation).request();
    }

    private Plan reload(String id, OperationRequest wish) throws Refusal {
        return operations.plan(id, request(wish), "ann").join();
    }

    private static OperationRequest.Reload all(String archive) {
        return new OperationRequest.Reload(List.of(), archive, Optional.empty(), "");
    }

    private void runs(Plan plan) {
        String id = coordinator
                .rollouts()
                .apply("apply-" + plan.shortId(), plan.id(), "ann")
                .join()
                .id();
        await().until(() -> coordinator
                .state()
                .rollout(id)
                .filter(r -> r.status() instanceof RolloutStatus.Succeeded)
                .isPresent());
    }

    private static void refused(CompletableFuture<?> answer, String why) {
        assertThatThrownBy(answer::join).cause().isInstanceOf(Refusal.class).hasMessageContaining(why);
    }

    @Test
    void everyNodeLoadsWhatIsInstalledAndNoneIsRestarted() throws Refusal {
        NODES.forEach(n -> agents.file(n, "new"));
        Set<String> names = new ConcurrentSkipListSet<>();
        agents.answer(step -> {
            names.add(step.getModules() + " " + step.getValuesMap().get("module.names"));
            return StepOutcome.STEP_OUTCOME_DONE;
        });

        runs(reload("plan", all("")));

        assertThat(NODES).allMatch(n -> agents.runs(n).equals("new"));
        assertThat(agents.ran())
                .contains("n1.install.1", "n2.reload.1", "n3.verify.1")
                .noneMatch(s -> s.contains("stop"));
        assertThat(names).containsExactly("true carts");
    }

    @Test
    void aPlanIsStaleWhenAFileHasChangedSince() throws Refusal {
        agents.file("n2", "new");
        Plan plan = reload("plan", all(""));
        agents.file("n2", "newer");

        refused(coordinator.rollouts().apply("apply", plan.id(), "ann"), "the modules of n2 changed since planning");
        assertThat(coordinator.admission().of(plan)).isNotEmpty().noneMatch(PlanRequirement::refusesApply);
    }

    @Test
    void filesThatWereSentAreKeptUntilTheReloadIsUndone() throws Refusal {
        catalogue.offer(new StoredArtifact(ARCHIVE, 3)).join();
        Plan plan = reload("plan", all(ARCHIVE));

        catalogue.forget(List.of(ARCHIVE)).join();
        assertThat(store.find(ARCHIVE)).isPresent();
        assertThat(ReferencedArtifacts.by(coordinator.state())).containsKey(ARCHIVE);

        runs(plan);
        catalogue.forget(List.of(ARCHIVE)).join();
        assertThat(store.find(ARCHIVE)).isPresent();

        runs(reload("undo", new OperationRequest.Rollback("chat-1", new DataLossPolicy(false, false), false)));
        catalogue.forget(List.of(ARCHIVE)).join();
        assertThat(store.find(ARCHIVE)).isEmpty();
        refused(operations.plan("again", request(all(ARCHIVE)), "ann"), "upload them again");
    }

    /** n1 has loaded what was sent, n2 has its file and a failed load, n3 was never touched. */
    private String abortedHalfway() throws Refusal {
        catalogue.offer(new StoredArtifact(ARCHIVE, 3)).join();
        agents.answer(step ->
                step.getId().getNode().equals("n2") && step.getId().getPhase().equals("reload")
                        ? StepOutcome.STEP_OUTCOME_FAILED
                        : StepOutcome.STEP_OUTCOME_DONE);
        String id = coordinator
                .rollouts()
                .apply("first", reload("plan", all(ARCHIVE)).id(), "ann")
                .join()
                .id();
        await().until(() -> coordinator
                .state()
                .rollout(id)
                .filter(r -> r.status() instanceof RolloutStatus.Held)
                .isPresent());
        coordinator.rollouts().control("abort", id, Event.Control.ABORT, "ann").join();
        agents.answer(step -> StepOutcome.STEP_OUTCOME_DONE);
        assertThat(NODES).extracting(agents::runs).containsExactly("offered", "old", "old");
        return id;
    }

    private List<Finding> findings() throws Refusal {
        return coordinator.newDoctor().cluster(coordinator.config().cluster("chat"));
    }

    @Test
    void theDoctorSaysWhichNodesDifferAndHowToCompleteOrRollBackAllOfThem() throws Refusal {
        String id = abortedHalfway();

        assertThat(findings()).extracting(Finding::code).containsExactly("MODULES_DIFFER", "STALE_MODULES");
        assertThat(findings().get(0).sentence()).contains(id, "carts", "n1 offered", "n3 old");
        assertThat(findings().get(1).node()).isEqualTo("n2");
        assertThat(findings()).allSatisfy(f -> {
            assertThat(f.rollout()).isEqualTo(id);
            assertThat(f.advice())
                    .contains("'rota reload chat --from " + id + "'", "'rota rollback chat --of " + id + "'");
        });
    }

    @Test
    void anAbortedReloadIsCompletedWithTheFilesThatWereSentForIt() throws Refusal {
        String id = abortedHalfway();
        catalogue.forget(List.of(ARCHIVE)).join();

        runs(reload("again", new OperationRequest.Reload(List.of(), "", Optional.empty(), id)));

        assertThat(NODES).allMatch(n -> agents.runs(n).equals("offered"));
        assertThat(findings()).isEmpty();
    }

    @Test
    void anAbortedReloadIsRolledBackOnTheNodesItHasChanged() throws Refusal {
        String id = abortedHalfway();
        int before = agents.ran().size();

        Plan back = operations
                .plan(
                        "back",
                        request(new OperationRequest.Rollback(id, new DataLossPolicy(false, false), false)),
                        "ann")
                .join();
        runs(back);

        assertThat(back.operation().label()).isEqualTo("reload");
        assertThat(back.rollbackOf()).contains(id);
        assertThat(NODES).allMatch(n -> agents.runs(n).equals("old"));
        assertThat(agents.ran().subList(before, agents.ran().size()))
                .containsExactly(
                        "n1.install.1", "n1.reload.1", "n1.verify.1", "n2.install.1", "n2.reload.1", "n2.verify.1");
        assertThat(findings()).isEmpty();
        refused(
                operations.plan(
                        "more",
                        request(new OperationRequest.Rollback(id, new DataLossPolicy(false, false), false)),
                        "ann"),
                "there is nothing to roll back");
    }

    @Test
    void aNodeThatHasLostTheFilesOfBeforeDoesNotCountAsRolledBack() throws Refusal {
        String id = abortedHalfway();
        agents.cleanUp();

        Plan back = operations
                .plan(
                        "back",
                        request(new OperationRequest.Rollback(id, new DataLossPolicy(false, false), false)),
                        "ann")
                .join();
        String way =
                coordinator.rollouts().apply("apply", back.id(), "ann").join().id();

        await().until(() -> coordinator
                .state()
                .rollout(way)
                .filter(r -> r.status() instanceof RolloutStatus.Held)
                .isPresent());
        assertThat(coordinator.state().rollout(way).orElseThrow().status().toString())
                .contains("expected carts to run as old, found offered");
    }

    @Test
    void whatAnOperatorHasPutRightIsNotHeldAgainstTheCluster() throws Refusal {
        abortedHalfway();
        NODES.forEach(n -> agents.file(n, "offered"));
        NODES.forEach(agents::loadManually);

        coordinator
                .moduleWatch()
                .ask(coordinator.config().cluster("chat"), List.of())
                .join();

        assertThat(findings()).extracting(Finding::code).doesNotContain("MODULES_DIFFER");
    }

    @Test
    void aNodeWhoseAgentDiedInAnInstallIsShownAsNotKnown() throws Refusal {
        agents.file("n1", "new");
        agents.answer(step -> step.getId().getPhase().equals("install")
                ? StepOutcome.STEP_OUTCOME_UNSPECIFIED
                : StepOutcome.STEP_OUTCOME_DONE);
        Plan plan = reload("plan", all(""));
        String id =
                coordinator.rollouts().apply("apply", plan.id(), "ann").join().id();
        await().until(() -> agents.ran().contains("n1.install.1"));
        Inventory.Cluster chat = coordinator.config().cluster("chat");
        assertThat(coordinator.moduleWatch().of(chat).stale()).isEmpty();

        agents.disconnect("n1");

        assertThat(coordinator.moduleWatch().of(chat).stale())
                .containsOnlyKeys("n1")
                .hasEntrySatisfying(
                        "n1",
                        stale -> assertThat(stale.sentence("n1"))
                                .contains("unknown", "carts", "install of reload " + id, "its agent is not connected"));
    }

    @Test
    void aModuleThatNobodyHasIsNotFound() {
        assertThatThrownBy(
                        () -> reload("plan", new OperationRequest.Reload(List.of("crats"), "", Optional.empty(), "")))
                .cause()
                .isInstanceOfSatisfying(Refusal.class, r -> assertThat(r.kind()).isEqualTo(Refusal.Kind.NOT_FOUND));
    }

    @Test
    void everyNodeIsRestartedAndNothingIsInstalled() {
        runs(operations
                .plan("plan", request(new OperationRequest.Restart()), "ann")
                .join());

        assertThat(agents.ran())
                .containsExactly("n1.stop.1", "n1.start.1", "n2.stop.1", "n2.start.1", "n3.stop.1", "n3.start.1");
        assertThat(NODES).allMatch(n -> agents.version(n).equals("1.0"));
    }
}
