package dev.rota.coordinator.runtime;

import static dev.rota.coordinator.fixture.Installations.ADD;
import static dev.rota.coordinator.fixture.Installations.FACTS;
import static dev.rota.coordinator.fixture.Installations.TIGHTEN;
import static dev.rota.coordinator.fixture.Installations.section;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.template.Values;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Installations;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.service.view.PlanViews;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a coordinator asks of agents whose release was installed before Rota. */
class SurveyedRolloutTest {
    private static final Observation SURVEY = Observation.newBuilder()
            .setSurveyKnown(true)
            .putAllFacts(FACTS)
            .addWarnings("2 rooms")
            .addRollbackVersions("1.0.0")
            .build();

    private final Situation shop = Situation.of("shop", "1.0", "2.0", "n1", "n2")
            .recipeText(t -> Installations.recipe(t)
                    .replace("\"23.01\",", "\"1.0\", \"2.0\",")
                    .replaceAll("replicas:.*", "")
                    .replaceAll("gate:.*", "gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}"))
            .note("2.0/upgrade.md", section("PostgreSQL", ADD, TIGHTEN));
    private final List<RunStep> sent = new CopyOnWriteArrayList<>();
    private final Coordinator coordinator;
    private final PlanCreation operations;
    private final FakeAgents agents;

    SurveyedRolloutTest() throws Exception {
        Release release = shop.release("2.0");
        CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
        coordinator = new Coordinator(
                new MemoryJournal(MemoryJournal.empty(), 1),
                relay,
                shop.inventory(),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                shop.recipes(),
                new CoordinatorTest.NoLogs(),
                () -> Situation.T0,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring());
        coordinator.start();
        agents = new FakeAgents(
                release.artifact().sha256(),
                shop.inputs().recipe().digest(),
                coordinator,
                "1.0.0",
                List.of("n1", "n2"));
        agents.survey(SURVEY);
        agents.answer(step -> {
            sent.add(step);
            return StepOutcome.STEP_OUTCOME_DONE;
        });
        relay.to(agents);
        agents.connectAll(coordinator);
        operations = coordinator.newOperations(
                new MemoryArtifacts(), product -> shop.inputs().notes(), Runnable::run);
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

    private Plan plan() {
        return operations.plan("", shop.request(), "ann").join();
    }

    private void run(Plan plan) {
        sent.clear();
        String id = coordinator.rollouts().apply("", plan.id(), "ann").join().id();
        await().untilAsserted(() ->
                assertThat(coordinator.stateReader().rollout(id).status()).isInstanceOf(RolloutStatus.Succeeded.class));
    }

    @Test
    void theStatementsShownAreSentOnceToTheNodeWithTheDump() {
        Plan plan = plan();
        run(plan);
        var shown = PlanViews.plan(plan, false);
        assertThat(shown.getDetectedMap()).isEqualTo(FACTS);
        assertThat(shown.getWarningsList()).containsExactly("n1: 2 rooms", "n2: 2 rooms");
        assertThat(shown.getSqlList().stream().flatMap(s -> s.getStatementsList().stream()))
                .containsExactly(ADD, TIGHTEN);
        assertThat(sent.stream()
                        .flatMap(s ->
                                s.getSqlList().stream().map(sql -> s.getId().getNode() + " " + sql)))
                .containsExactly("n1 " + ADD, "n1 " + TIGHTEN);
        assertThat(sent.stream().map(s -> s.getId().getNode() + "=" + s.getValuesOrThrow(Values.BACKUP_SHARED)))
                .containsOnly("n1=yes", "n2=");
    }

    @Test
    void theRollbackSendsNoArtifact() {
        run(plan());
        run(operations
                .plan(
                        "",
                        new PlanRequest(
                                "chat",
                                new OperationRequest.Rollback("chat", new DataLossPolicy(true, false), false),
                                shop.request().options(),
                                false),
                        "ann")
                .join());
        assertThat(sent).isNotEmpty().noneMatch(RunStep::hasArtifact);
        assertThat(agents.version("n2")).isEqualTo("1.0");
    }

    @Test
    void aChangedFactRefusesThePlan() {
        Plan plan = plan();
        agents.survey(SURVEY.toBuilder().putFacts("auto_schema", "yes").build());
        assertThatThrownBy(() -> run(plan)).hasMessageContaining("is stale: auto_schema was no and is now yes on n1");
    }
}
