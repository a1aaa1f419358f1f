package dev.rota.coordinator.plan.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.StoredPlans;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Succeeded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RepairPlannerTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private static Situation shop() {
        return Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    }

    /** A rollout that was aborted when n2 was at this phase. */
    private static Drive abortedAt(Situation s, Phase phase) {
        return abortedAt(s, phase, "n2", Outcome.FAILED);
    }

    private static Drive abortedAt(Situation s, Phase phase, String node, Outcome outcome) {
        return Drive.of(s)
                .untilWorking(node, phase)
                .answer(node, outcome)
                .control(Control.ABORT)
                .until(r -> r.status().ended());
    }

    private static NodeObservation node(String name, String version, boolean healthy, String sha, String... members) {
        return new NodeObservation(
                name,
                Situation.T0,
                "shop@" + name,
                Version.tryParse(version),
                sha,
                healthy,
                healthy ? "" : "port closed",
                version.isEmpty() ? Optional.empty() : Optional.of(List.of(members)),
                Optional.empty(),
                1,
                List.of(),
                1,
                Optional.empty());
    }

    private static SortedMap<String, NodeObservation> healthy() {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n -> view.put(n, node(n, "23.01", true, "", "shop@n1", "shop@n2", "shop@n3")));
        return view;
    }

    private static RepairPlanner.Result plan(
            Situation s, CoordinatorState state, SortedMap<String, NodeObservation> view) {
        return plan(s, state, view, r -> r);
    }

    private static RepairPlanner.Result plan(
            Situation s, CoordinatorState state, SortedMap<String, NodeObservation> view, UnaryOperator<Recipe> edit) {
        Inventory.Cluster cluster = s.inventory().clusters().get(0);
        return RepairPlanner.plan(new RepairPlanner.Inputs(
                cluster,
                edit.apply(s.inputs().recipe()),
                s.inputs().releases(),
                state.clusterFacts().leftOver("chat"),
                RolloutHistory.untouched(state, state.clusterFacts().leftOver("chat")),
                Map.of(),
                view,
                Situation.T0,
                "ann",
                ClusterData.UNKNOWN,
                Map.of()));
    }

    private static List<String> steps(Plan plan) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream())
                .flatMap(l -> l.steps().stream().map(PlannedStep::title).map(t -> l.node() + " " + t))
                .toList();
    }

    private static String why(RepairPlanner.Result result) {
        assertThat(result.plan()).isEmpty();
        return result.kept().get(0).why();
    }

    @Test
    void aDrainedNodeThatServesComesBackThroughItsHealthGateOnly() {
        Drive d = abortedAt(shop(), Phase.STOP);
        RepairPlanner.Result result = plan(shop(), d.state(), healthy());
        Plan plan = PlanCodec.address(result.plan().orElseThrow());
        assertThat(result.kept()).isEmpty();
        StoredPlans.assertOperation(plan, "repair");
        assertThat(steps(plan)).containsExactly("n2 verify", "n2 undrain");

        Drive repair = Drive.at(d.state(), d.now());
        repair.apply(new Entry.PlanMade("", plan));
        repair.apply(
                new Entry.RolloutStarted("q1", "r2", plan.id(), "ann", d.now(), List.of(), CalendarAdmission.FREE));
        assertThat(repair.state().clusterFacts().leftOver("chat")).isEmpty();
        RolloutState r2 = repair.state().rollout("r2").orElseThrow();
        assertThat(r2.compensations()).hasSize(3);
        Drive alone = Repairing.drive(repair.state(), "r2", d.now());
        assertThat(alone.state().rollout("r2").orElseThrow().status()).isInstanceOf(Succeeded.class);
        assertThat(alone.state().rollout("r2").orElseThrow().history())
                .extracting(
                        h -> h.gate().map(GatePurpose::label).orElse(h.phase().label()))
                .containsExactly("verify", "undrain");
        assertThat(alone.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void aNodeThatDoesNotServeIsLeft() {
        SortedMap<String, NodeObservation> view = healthy();
        view.put("n2", node("n2", "23.01", false, "", "shop@n1", "shop@n2", "shop@n3"));
        assertThat(why(plan(shop(), abortedAt(shop(), Phase.STOP).state(), view)))
                .isEqualTo("rule 5: n2 does not serve (port closed): repair it, then try again");
    }

    @Test
    void aNodeOutsideTheClusterIsNeverJoined() {
        SortedMap<String, NodeObservation> view = healthy();
        view.put("n2", node("n2", "23.01", true, "", "shop@n2"));
        assertThat(why(plan(shop(), abortedAt(shop(), Phase.STOP).state(), view)))
                .startsWith("rule 4: n2 is outside the cluster, and joining can wipe it");
    }

    @Test
    void aSilentAgentAndANodeThatIsGoneAreNamed() {
        SortedMap<String, NodeObservation> view = healthy();
        view.remove("n2");
        assertThat(why(plan(shop(), abortedAt(shop(), Phase.STOP).state(), view)))
                .isEqualTo("the agent of n2 does not answer: start it first");
        Situation two = Situation.of("shop", "23.01", "23.04", "n1", "n3");
        assertThat(why(plan(two, abortedAt(shop(), Phase.STOP).state(), healthy())))
                .startsWith("node n2 is no longer in cluster chat");
    }

    @Test
    void aStoppedNodeIsStartedWhereThatIsSafe() {
        Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3")
                .recipeText(t -> t.replaceAll("(?s)  migrate:.*?  start:", "  start:"));
        CoordinatorState state = abortedAt(desk, Phase.INSTALL).state();
        String sha = desk.release("1.1").artifact().sha256();
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n ->
                view.put(n, node(n, n.equals("n2") ? "" : "1.1", !n.equals("n2"), sha, NODES.toArray(String[]::new))));
        Plan plan = plan(desk, state, view).plan().orElseThrow();
        assertThat(steps(plan)).containsExactly("n2 start", "n2 verify");
        assertThat(plan.to()).isEqualTo(Version.parse("1.1"));

        view.put("n2", node("n2", "", false, "f".repeat(64)));
        assertThat(why(plan(desk, state, view))).contains("cannot tell which release it has installed");
        view.put("n2", node("n2", "", false, sha));
        view.put("n1", node("n1", "1.1", false, sha, "n1"));
        view.put("n3", node("n3", "1.1", false, sha, "n3"));
        assertThat(why(plan(desk, state, view))).contains("start the one that was stopped last");
    }

    @Test
    void theOnlyNodeThatHasNotLeftIsNamedWhenNobodyServes() {
        Situation shrink =
                shop().mode(Mode.FULL_STOP).recipeText(t -> t.replaceAll("(?s)  migrate:.*?  restore:", "  restore:"));
        Drive d = Drive.of(shrink)
                .until(r -> r.node("n3") instanceof NodeState.Working w && w.phase() == Phase.START)
                .answer("n3", Outcome.FAILED)
                .control(Control.ABORT);
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        String sha = shrink.release("23.04").artifact().sha256();
        NODES.forEach(n -> view.put(n, node(n, "", false, sha)));
        assertThat(plan(shrink, d.state(), view).kept())
                .anyMatch(k -> k.why().contains("only n3 is still in the cluster: start it first"));
    }

    /** A full stop that is given up before anything was installed: the one that was stopped last has the newest data. */
    @Test
    void aClusterThatWasOnlyStoppedIsStartedAgain() {
        Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").mode(Mode.FULL_STOP);
        Drive d = Drive.of(desk)
                .untilWorking("n3", Phase.STOP)
                .answer("n3", Outcome.FAILED)
                .forceAbort();
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n -> view.put(n, node(n, "", false, "")));
        Plan plan = plan(desk, d.state(), view).plan().orElseThrow();
        assertThat(steps(plan))
                .containsExactly("n3 start", "n3 verify", "n2 start", "n2 verify", "n1 start", "n1 verify");
        assertThat(plan.to()).isEqualTo(Version.parse("1.0"));

        Drive repair = Drive.at(d.state(), d.now());
        Plan addressed = PlanCodec.address(plan);
        repair.apply(new Entry.PlanMade("", addressed));
        repair.apply(new Entry.RolloutStarted(
                "q1", "r2", addressed.id(), "ann", d.now(), List.of(), CalendarAdmission.FREE));
        Drive alone = Repairing.drive(repair.state(), "r2", d.now());
        assertThat(alone.state().rollout("r2").orElseThrow().status()).isInstanceOf(Succeeded.class);
        assertThat(alone.state().clusterFacts().leftOver("chat")).isEmpty();
    }

    @Test
    void aClusterOfWhichANodeWasInstalledIsNotStartedByItself() {
        Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").mode(Mode.FULL_STOP);
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n -> view.put(n, node(n, "", false, "")));
        assertThat(why(plan(
                        desk,
                        abortedAt(desk, Phase.INSTALL, "n2", Outcome.FAILED).state(),
                        view)))
                .contains("its data may have been migrated");
    }

    @Test
    void aStoppedNodeWhoseDataMayHaveBeenMigratedIsLeft() {
        Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3");
        CoordinatorState state = abortedAt(desk, Phase.INSTALL).state();
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n ->
                view.put(n, node(n, n.equals("n2") ? "" : "1.1", !n.equals("n2"), "", NODES.toArray(String[]::new))));
        assertThat(why(plan(desk, state, view))).contains("its data may have been migrated");
    }

    @Test
    void whatWasAnnouncedIsRolledBackWithoutAskingTheProduct() {
        Situation desk = Situation.of("desk", "1.0", "1.1", "n1", "n2", "n3").recipeText(Situation::undone);
        Drive d = Drive.of(desk)
                .untilWorking("n2", Phase.INSTALL)
                .answer("n2", Outcome.FAILED)
                .control(Control.ABORT);
        d.answer("n1", Outcome.FAILED).wait(java.time.Duration.ofHours(1)).tick();
        assertThat(d.state().clusterFacts().leftOver("chat"))
                .extracting(Compensation::id)
                .contains("r1/n1/announce", "r1/n3/check", "r1/n2/stop");
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        NODES.forEach(n -> view.put(n, node(n, "1.1", !n.equals("n2"), "", NODES.toArray(String[]::new))));
        RepairPlanner.Result result = plan(desk, d.state(), view);
        assertThat(steps(result.plan().orElseThrow())).contains("n1 undo announce", "n3 undo check");
        assertThat(result.kept())
                .singleElement()
                .satisfies(k -> assertThat(k.compensation().id()).isEqualTo("r1/n2/stop"));
    }
}
