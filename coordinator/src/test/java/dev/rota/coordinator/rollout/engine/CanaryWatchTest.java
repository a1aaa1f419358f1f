package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.history.RemainingTime;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CanaryWatchTest {
    private static final Duration WATCH = Duration.ofMinutes(2);
    private static final Duration PROBE = Duration.ofSeconds(3);

    private static Plan plan(Reloads reloads, String... tests) {
        reloads.situation().recipeText(text -> text.replace("gate: {wait: 0s, stable: 0s, retry: 20s, every: 1s}", ""));
        Plan plan = reloads.plan();
        FailurePolicy undo = new FailurePolicy(0, FailurePolicy.DEFAULT_BACKOFF, FailurePolicy.Then.ROLLBACK_NODE);
        plan = plan.withOversight(plan.monitoringPolicy().withSmokeTests(List.of(tests), List.of()));
        return PlanCodec.address(Plans.withOptions(plan, plan.options().with(undo)));
    }

    private static Drive watching(String... nodes) {
        Reloads reloads = Reloads.changed(nodes);
        return untilGate(Drive.of(reloads.situation(), plan(reloads, "login")), "n1");
    }

    private static Drive untilGate(Drive d, String node) {
        return d.until(r -> r.node(node) instanceof NodeState.Gating g && g.purpose() == GatePurpose.SMOKE);
    }

    private static UnaryOperator<SortedMap<String, NodeObservation>> failing(String node, String test) {
        return view -> {
            view.computeIfPresent(node, (n, o) -> Observations.tested(o, test));
            return view;
        };
    }

    private static Drive probes(Drive d, int count, UnaryOperator<SortedMap<String, NodeObservation>> fault) {
        for (int i = 0; i < count; i++) {
            d.wait(PROBE).look("n1", fault);
        }
        return d;
    }

    private static List<String> watched(Drive d) {
        return d.until(r -> r.status().ended()).rollout().history().stream()
                .filter(r -> r.tookMs() >= WATCH.toMillis())
                .map(StepRecord::node)
                .toList();
    }

    @Test
    void onlyTheFirstNodeIsWatchedWithOrWithoutTests() {
        Reloads untested = Reloads.changed("n1", "n2", "n3");

        assertThat(watched(watching("n1", "n2", "n3"))).containsExactly("n1");
        assertThat(watched(watching("n1"))).containsExactly("n1");
        assertThat(watched(Drive.of(untested.situation(), plan(untested)))).containsExactly("n1");
    }

    @Test
    void aNodeThatIsTheFirstToLoadAModuleIsWatchedToo() {
        Reloads reloads = Reloads.changed("n1", "n2", "n3").module("n3", "bills", Change.CODE, "");

        assertThat(plan(reloads).hops().get(0).reasons())
                .anyMatch(reason -> reason.sentence().contains("n1, n3 are each watched for 2m"));
    }

    @Test
    void aLateFaultIsUndoneWithinSecondsAndTheUndoIsTested() {
        Drive d = probes(watching("n1", "n2", "n3"), 20, view -> view);
        Instant broken = d.now();
        probes(d, 3, failing("n1", "login"));

        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
        d.untilGating("n1", Phase.VERIFY);
        assertThat(PendingEffects.gates(d.rollout())).allMatch(gate -> gate.smoke());
        d.until(r -> r.status().ended());
        assertThat(Duration.between(broken, d.now())).isLessThan(Duration.ofSeconds(20));
        assertThat(d.rollout().changed("n2")).isFalse();
        assertThat(RolloutDescriptions.finished(d.rollout()))
                .endsWith("no smoke test newly fails on n1 after the rollback");
    }

    @Test
    void aFailureThatOutlastsTheUndoIsReportedAndDoesNotHoldIt() {
        Drive d = probes(watching("n1", "n2"), 3, failing("n1", "login"));
        d.untilGating("n1", Phase.VERIFY).look("n1", failing("n1", "login"));

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(RolloutDescriptions.finished(d.rollout()))
                .contains("after the rollback, n1 fails the smoke test 'login'");
    }

    @Test
    void aFaultThatComesAndGoesIsUndone() {
        Drive d = watching("n1", "n2");
        for (int i = 0; i < 3; i++) {
            probes(probes(d, 2, view -> view), 1, failing("n1", "login"));
        }

        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
    }

    @Test
    void oneFailureAfterProbesWithoutAResultNeitherUndoesNorProlongsTheWatch() {
        Drive d = watching("n1", "n2");
        Instant began = d.now();
        probes(probes(d, 20, view -> view), 6, failing("n1", "login/time limit"));
        probes(d, 1, failing("n1", "login")).until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
        assertThat(Duration.between(began, d.now())).isBetween(WATCH, WATCH.plusSeconds(20));
    }

    @Test
    void aFailureOfTheBaselineUndoesNothing() {
        Reloads reloads = Reloads.changed("n1", "n2");
        Plan plan = plan(reloads, "login");
        Instant now = plan.createdAt();
        Drive d = Drive.at(CoordinatorState.empty(), now);
        d.apply(new Entry.InventoryDeclared(reloads.situation().inventory()));
        d.apply(new Entry.PlanMade("", plan));
        List<BaselineProblem> known = List.of(new BaselineProblem("n1", "SMOKE_FAILED", "n1 fails", "login"));
        d.apply(new Entry.RolloutStarted("", Drive.ID, plan.id(), "ann", now, known, CalendarAdmission.FREE));

        while (!d.rollout().changed("n2")) {
            d.until(r -> r.node("n1") instanceof NodeState.Gating || r.changed("n2"));
            if (!d.rollout().changed("n2")) {
                probes(d, 1, failing("n1", "login"));
            }
        }
        d.until(r -> r.status().ended());
        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    @Test
    void aCanaryThatStopsServingIsUndone() {
        Drive d = probes(watching("n1", "n2"), 11, view -> {
            view.computeIfPresent("n1", (n, o) -> Observations.tested(Observations.unhealthy(o)));
            return view;
        });

        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
    }

    @Test
    void theWatchIsExplainedAndAnAbortEndsIt() {
        Drive d = probes(watching("n1", "n2"), 10, view -> view);

        assertThat(WaitExplanation.explain(d.rollout(), n -> true, d.now()).waitingFor())
                .contains("watching the canary until");
        assertThat(RemainingTime.of(d.rollout(), d.now()).orElseThrow()).isBetween(Duration.ofSeconds(90), WATCH);
        assertThat(d.control(Control.ABORT).rollout().status()).isInstanceOf(RolloutStatus.Aborted.class);
    }

    @Test
    void aWindowMustFitTheWatchOnce() {
        List<PlanSegment> segments = PlanSegment.of(plan(Reloads.changed("n1", "n2")));
        PlanSegment canary = segments.get(1);
        PlanSegment later = segments.get(2);

        assertThat(canary.needs()).isEqualTo(later.needs().plus(WATCH));
    }
}
