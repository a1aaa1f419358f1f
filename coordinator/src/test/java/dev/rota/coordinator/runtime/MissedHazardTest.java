package dev.rota.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepOutcome;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An old recipe that lacks a hazard upgrades ejabberd from 24.12 to 25.03 softly. Then Rota gets the current recipes, without that one. */
class MissedHazardTest {
    private static final Recipes CURRENT = Recipes.load(null);

    private final Situation chat = Situation.of("ejabberd", "24.12", "25.03", "n1", "n2", "n3")
            .recipeText(text -> text.replaceAll("(?m)^  - \\{release: \"25.03\".*\n", ""))
            .note("25.03/upgrade.md", "# Upgrade to ejabberd 25.03\n\nNew options.\n")
            .ask(r -> PlanRequests.like(r).gate(Duration.ZERO, Duration.ZERO).request());
    private final Coordinator coordinator;
    private final PlanCreation operations;
    private final FakeAgents agents;

    MissedHazardTest() throws Exception {
        Release release = chat.release("25.03");
        CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
        coordinator = new Coordinator(
                new MemoryJournal(MemoryJournal.empty(), 1),
                relay,
                chat.inventory(),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                chat.recipes(),
                new CoordinatorTest.NoLogs(),
                () -> Situation.T0,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        coordinator.start();
        agents = new FakeAgents(
                release.artifact().sha256(),
                chat.inputs().recipe().digest(),
                coordinator,
                "24.12",
                List.of("n1", "n2", "n3"));
        agents.artifactVersion("25.03");
        agents.survey(Observation.newBuilder()
                .setSurveyKnown(true)
                .putFacts("storage", "mnesia")
                .addRollbackVersions("24.12")
                .build());
        relay.to(agents);
        agents.connectAll(coordinator);
        operations = coordinator.newOperations(
                new MemoryArtifacts(), product -> chat.inputs().notes(), Runnable::run);
        coordinator
                .newCatalogue(
                        new MemoryArtifacts().with(release.artifact().sha256(), new byte[1000]),
                        ArtifactReplication.ALONE)
                .add("", release)
                .join();
    }

    @AfterEach
    void close() {
        coordinator.close();
    }

    private void upgradeRota() {
        coordinator.config().use(new ClusterConfig.Settings(chat.inventory(), CURRENT, Unmonitored.monitoring()));
        agents.recipe(CURRENT.find("ejabberd").orElseThrow().digest());
        agents.connectAll(coordinator);
    }

    private Plan plan(PlanRequest request) {
        return operations.plan("", request, "ann").join();
    }

    private Plan rollback(boolean acceptLoss) {
        var operation = new OperationRequest.Rollback("chat", new DataLossPolicy(acceptLoss, false), false);
        return plan(new PlanRequest("chat", operation, chat.request().options(), false));
    }

    private RolloutState run(Plan plan, String status) {
        String id = coordinator.rollouts().apply("", plan.id(), "ann").join().id();
        await().untilAsserted(() -> assertThat(
                        coordinator.stateReader().rollout(id).status().label())
                .isEqualTo(status));
        return coordinator.stateReader().get().rollout(id).orElseThrow();
    }

    @Test
    void aNewPlanIsAFullStop() {
        upgradeRota();
        Plan plan = plan(chat.request());

        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        run(plan, "succeeded");
        assertThatThrownBy(() -> rollback(false)).hasMessageContaining("--accept-loss");
    }

    @Test
    void aSavedSoftPlanIsStale() {
        Plan plan = plan(chat.request());
        upgradeRota();
        assertThatThrownBy(() -> run(plan, "succeeded")).hasMessageContaining("make a new plan");
    }

    @Test
    void theRollbackOfASoftRolloutRestoresTheBackupFromBeforeTheFirstNode() {
        RolloutState soft = run(plan(chat.request()), "succeeded");
        Plan saved = rollback(false);
        upgradeRota();

        var views = new LiveRolloutViews(
                coordinator.stateReader(),
                coordinator.config(),
                coordinator.agents(),
                coordinator.revisions(),
                coordinator.newExplainer(),
                coordinator.waits()::of,
                (r, outlook) -> outlook,
                coordinator.clock());
        assertThat(views.rollout(soft).getGoingBack()).contains("loses the data written since");
        assertThatThrownBy(() -> run(saved, "succeeded")).hasMessageContaining("make a new plan");
        assertThatThrownBy(() -> rollback(false)).hasMessageContaining("--accept-loss");
        Plan plan = rollback(true);
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(plan.hops().get(0).rollbackOf().orElseThrow().restored()).containsOnlyKeys("n1");
        run(plan, "succeeded");
        assertThat(agents.ran()).contains("n1.restore.1");
    }

    @ParameterizedTest
    @EnumSource
    void aRolloutThatFoundTheDataConvertedHasNoBackupToRestore(Mode mode) {
        var first = new NodeSelection(List.of("n1"), List.of());
        run(plan(chat.request().with(chat.request().options().with(first))), "succeeded");
        run(plan(chat.mode(mode).request()), "succeeded");
        upgradeRota();
        assertThatThrownBy(() -> rollback(true)).hasMessageContaining("n1 already ran 25.03");
    }

    @Test
    void theNodesOfAnOpenSoftRolloutAreNotRolledBackOntoConvertedData() {
        agents.answer(step ->
                step.getId().getNode().equals("n2") && step.getId().getPhase().equals("join")
                        ? StepOutcome.STEP_OUTCOME_FAILED
                        : StepOutcome.STEP_OUTCOME_DONE);
        String id = run(plan(chat.request()), "held").id();
        upgradeRota();
        coordinator.recipeAdoption().adopt("", id, "Rota was upgraded", "ann").join();
        await().until(() ->
                coordinator.stateReader().rollout(id).status().label().equals("held"));
        for (Control control : List.of(Control.ROLLBACK, Control.ROLLBACK_ALL)) {
            assertThatThrownBy(() -> coordinator
                            .rollouts()
                            .control("", id, control, "ann")
                            .join())
                    .hasMessageContaining("25.03 changes the keys");
        }

        coordinator.rollouts().control("", id, Control.ABORT, "ann").join();
        chat.mode(Mode.FULL_STOP);
        assertThat(rollback(true).hops().get(0).rollbackOf().orElseThrow().restored())
                .containsOnlyKeys("n1");
    }
}
