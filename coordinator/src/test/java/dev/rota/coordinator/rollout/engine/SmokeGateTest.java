package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.LoggedError;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.internal.census.Census;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Safety rule 24. */
class SmokeGateTest {
    private static Drive afterFirstTurn(Then then) {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        Plan plan = shop.plan();
        plan = plan.withOversight(plan.monitoringPolicy().withSmokeTests(List.of("login", "rooms"), List.of()));
        return untilGate(
                Drive.of(
                        shop,
                        Plans.withOptions(
                                plan, plan.options().with(new FailurePolicy(0, Duration.ofSeconds(1), then)))),
                "n1");
    }

    private static Drive untilGate(Drive d, String node) {
        return d.until(r -> r.node(node) instanceof NodeState.Gating g && g.purpose() == GatePurpose.SMOKE);
    }

    private static UnaryOperator<SortedMap<String, NodeObservation>> failing(String node, String... tests) {
        return view -> {
            view.computeIfPresent(node, (n, o) -> Observations.tested(o, tests));
            return view;
        };
    }

    private static Drive lasting(Drive d, String holder, UnaryOperator<SortedMap<String, NodeObservation>> fault) {
        return d.look(holder, fault).wait(Duration.ofHours(1)).look(holder, fault);
    }

    @Test
    void anOldNodeThatFailsHoldsTheRolloutBeforeTheNextTurn() {
        Drive d = lasting(afterFirstTurn(Then.HOLD), "n1", failing("n3", "login"));

        assertThat(d.held().code()).isEqualTo("SMOKE_FAILED");
        assertThat(d.held().evidence()).anyMatch(line -> line.contains("converted"));
        assertThat(d.rollout().facts().outOfService()).isEmpty();
        assertThat(d.control(Control.RETRY)
                        .until(r -> r.status().ended())
                        .rollout()
                        .status()
                        .label())
                .isEqualTo("succeeded");
    }

    @Test
    void aFailureOfTheBaselineCountsAgainOnceItWasSeenToPass() {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        Plan plan = shop.plan();
        plan = PlanCodec.address(
                plan.withOversight(plan.monitoringPolicy().withSmokeTests(List.of("login"), List.of())));
        Instant now = Drive.of(shop).rollout().startedAt();
        Drive d = Drive.at(CoordinatorState.empty(), now);
        d.apply(new Entry.InventoryDeclared(shop.inventory()));
        d.apply(new Entry.PlanMade("", plan));
        List<BaselineProblem> known = List.of(new BaselineProblem("n3", "SMOKE_FAILED", "n3 fails", "login"));
        d.apply(new Entry.RolloutStarted("", Drive.ID, plan.id(), "ann", now, known, CalendarAdmission.FREE));

        untilGate(d, "n1").look("n1", failing("n3", "login"));
        untilGate(d, "n2").look("n2");
        lasting(untilGate(d, "n3"), "n3", failing("n3", "login"));

        assertThat(d.held().sentence()).startsWith("after the turn of n3: n3 fails");
    }

    @Test
    void aBriefFailureIsTolerated() {
        Drive d = afterFirstTurn(Then.HOLD).look("n1", failing("n1", "login"));

        assertThat(d.until(r -> r.status().ended()).rollout().history())
                .filteredOn(h -> h.gate().equals(Optional.of(GatePurpose.SMOKE)))
                .extracting(StepRecord::node)
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void theFailurePolicyRollsBackTheTurn() {
        Drive d = lasting(afterFirstTurn(Then.ROLLBACK_NODE), "n1", failing("n1", "login"));

        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
    }

    @Test
    void aNodeThatCannotBeTestedHoldsWithoutARollback() {
        Drive d = lasting(afterFirstTurn(Then.ROLLBACK_NODE), "n1", view -> new TreeMap<>(view.headMap("n3")));

        assertThat(d.held().code()).isEqualTo("AGENT_SILENT");
        assertThat(d.rollout().rollbacks()).isEmpty();
    }

    private static Drive resumed(Then then) {
        return afterFirstTurn(then)
                .control(Control.PAUSE)
                .until(r -> r.status() instanceof RolloutStatus.Paused)
                .wait(Duration.ofSeconds(1))
                .control(Control.RESUME)
                .untilGating("n2", Phase.DRAIN);
    }

    @Test
    void aTurnThatFollowsAtOnceIsNotTestedAgain() {
        Drive d = afterFirstTurn(Then.HOLD).untilGating("n2", Phase.DRAIN);

        assertThat(PendingEffects.gates(d.rollout())).singleElement().matches(gate -> !gate.smoke());
    }

    @Test
    void aLongBackupOrABlockedGateOutdatesTheVerdict() {
        Drive slow = afterFirstTurn(Then.HOLD)
                .untilWorking("n2", Phase.BACKUP)
                .wait(Duration.ofSeconds(61))
                .untilGating("n2", Phase.DRAIN);
        Drive blocked = afterFirstTurn(Then.HOLD).untilGating("n2", Phase.DRAIN).look("n2", view -> new TreeMap<>());

        assertThat(List.of(slow, blocked))
                .allMatch(d -> PendingEffects.gates(d.rollout()).get(0).smoke());
    }

    @Test
    void aFailureDuringAPauseHoldsTheNextTurnWithoutARollback() {
        Drive d = lasting(resumed(Then.ROLLBACK_ALL), "n2", failing("n3", "login"));

        assertThat(d.held().code()).isEqualTo("SMOKE_FAILED");
        assertThat(d.held().sentence()).startsWith("before the turn of n2: n3 fails");
        assertThat(d.held().evidence()).anyMatch(line -> line.contains("converted"));
        assertThat(d.rollout().facts().outOfService()).isEmpty();
        assertThat(d.rollout().rollbacks()).isEmpty();
    }

    @Test
    void aSkipBeforeATurnAcceptsTheFailureAndLeavesNoNodeOut() {
        Drive d = lasting(resumed(Then.HOLD), "n2", failing("n3", "login"))
                .control(Control.SKIP)
                .look("n2", failing("n3", "login"));

        assertThat(d.rollout().facts().outOfService()).containsExactly("n2");
        assertThat(d.until(r -> r.status().ended()).rollout().facts().upgraded())
                .containsExactly("n1", "n2", "n3");
    }

    @Test
    void aSkipAcceptsOnlyTheFailuresThatItSaw() {
        Drive d =
                lasting(afterFirstTurn(Then.HOLD), "n1", failing("n1", "login")).control(Control.SKIP);

        lasting(untilGate(d, "n2"), "n2", failing("n1", "login", "rooms"));

        assertThat(d.held().toString()).contains("rooms").doesNotContain("login");
    }

    private static UnaryOperator<SortedMap<String, NodeObservation>> logging(Map<String, LoggedError> errors) {
        return view -> {
            errors.forEach((node, error) -> view.computeIfPresent(
                    node,
                    (n, o) -> o.withSmoke(Optional.of(new SmokeReport(
                            List.of("error log"), new TreeMap<>(), List.of(), List.of(error), false)))));
            return view;
        };
    }

    @Test
    void anErrorThatBeganWithTheTurnAndLastsRollsItBack() {
        Drive d = lasting(
                afterFirstTurn(Then.ROLLBACK_NODE),
                "n1",
                logging(Map.of("n1", new LoggedError("k", Drive.ID, "hook crashed"))));
        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1");
    }

    @Test
    void anErrorIsQuotedAndCanBeAcceptedForTheRestOfTheRollout() {
        var error = logging(Map.of("n1", new LoggedError("k", Drive.ID, "hook crashed")));
        Drive d = lasting(afterFirstTurn(Then.HOLD), "n1", error);
        assertThat(d.held().code()).isEqualTo("SMOKE_FAILED");
        assertThat(d.held().sentence()).contains("hook crashed");

        untilGate(d.control(Control.SKIP), "n2").look("n2", error);
        assertThat(d.rollout().node("n2")).isNotInstanceOf(NodeState.Gating.class);
    }

    @Test
    void anErrorOfAnUntouchedNodeOrOfAnotherRolloutDoesNotCount() {
        for (Map<String, LoggedError> errors : List.of(
                Map.of("n1", new LoggedError("k", Drive.ID, "timeout"), "n3", new LoggedError("k", "", "")),
                Map.of("n1", new LoggedError("k", "earlier", "timeout")))) {
            Drive d = afterFirstTurn(Then.HOLD).look("n1", logging(errors));
            assertThat(d.rollout().node("n1")).isNotInstanceOf(NodeState.Gating.class);
        }
    }

    @Test
    void aPromisedCensusWithoutABaselineHolds() {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        Plan plan = shop.plan();
        plan = PlanCodec.address(plan.withOversight(plan.monitoringPolicy().withCensus(List.of("product"))));
        Drive d = lasting(untilGate(Drive.of(shop, plan), "n1"), "n1", view -> {
            view.computeIfPresent(
                    "n1", (n, o) -> o.withCensus(new TreeMap<>(Map.of("product", Census.parse("accounts=5")))));
            return view;
        });
        assertThat(d.held().code()).isEqualTo("CENSUS_DIFFERS");
    }
}
