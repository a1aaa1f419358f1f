package dev.rota.coordinator.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricQuery;
import dev.rota.coordinator.domain.monitoring.MetricResult;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.history.RemainingTime;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.coordinator.service.view.PlanViews;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Metric gates in the engine: when they open, whom they judge, and what follows from a verdict. */
class MetricGateTest {
    private static final Canaries TWO = new Canaries(2, List.of(), false);

    private static MetricResult good(MetricQuery query) {
        return value(0.01);
    }

    private static MetricResult bad(MetricQuery query) {
        return value(0.2);
    }

    private static MetricResult down(MetricQuery query) {
        return MetricResult.failed("no connection");
    }

    private static MetricResult slowCanaries(MetricQuery query) {
        return value(query.promql().contains("n1|n2") ? 0.9 : 0.01);
    }

    private static MetricResult value(double value) {
        return MetricResult.of(Map.of("", value));
    }

    private static Situation shop() {
        return Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    }

    private static Drive drive(Situation situation, int retries, Then then, MetricGate... gates) {
        Plan plan = Watched.with(situation.plan(), Watched.metrics(gates));
        return Drive.of(
                situation,
                Plans.withOptions(plan, plan.options().with(new FailurePolicy(retries, Duration.ofSeconds(1), then))));
    }

    private static Drive drive(Situation situation, MetricGate... gates) {
        return drive(situation, 0, Then.HOLD, gates);
    }

    private static RolloutState end(Drive d) {
        return d.until(r -> r.status().ended()).rollout();
    }

    private static List<StepRecord> verdicts(RolloutState r) {
        return r.history().stream()
                .filter(h -> h.gate().equals(Optional.of(GatePurpose.METRICS)))
                .toList();
    }

    private static List<String> queries(RolloutState r, String fact) {
        return verdicts(r).stream()
                .flatMap(h -> Optional.ofNullable(h.facts().get(fact)).stream())
                .toList();
    }

    private static List<String> answers(Drive d) {
        return WaitExplanation.answers(d.rollout()).stream()
                .map(WaitExplanation.Answer::name)
                .toList();
    }

    @Test
    void everyNodeIsJudgedAfterItsObservationTimeAndKeepsItsValues() {
        RolloutState r = end(drive(shop(), Watched.ERRORS));

        assertThat(r.status().label()).isEqualTo("succeeded");
        assertThat(verdicts(r)).extracting(StepRecord::node).containsExactly("n1", "n2", "n3");
        assertThat(verdicts(r)).allSatisfy(v -> {
            assertThat(v.tookMs()).isEqualTo(120_000);
            assertThat(v.facts()).containsEntry("metric.errors", "0.01, max 0.05");
        });
    }

    @Test
    void whileANodeIsObservedAllServeAndAnEarlyResultCountsForNothing() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n1");
        RolloutState observing = d.rollout();
        Instant deadline = d.now().plusSeconds(120);

        d.wait(Duration.ofSeconds(119)).look("n1");

        assertThat(d.rollout()).isEqualTo(observing);
        assertThat(observing.facts().outOfService()).isEmpty();
        assertThat(PendingEffects.of(observing))
                .containsExactly(
                        new Effect.ObserveGate(Drive.ID, "n1", GatePurpose.METRICS, 1, false, false, deadline));
        assertThat(Stall.of(observing, deadline.plus(Stall.BOUND))).isEmpty();
    }

    @Test
    void aBreachHoldsWithValueLimitAndQueryEvenIfRetriesAreLeft() {
        Drive d =
                drive(shop(), 3, Then.HOLD, Watched.ERRORS).untilObserving("n2").measure("n2", MetricGateTest::bad);

        assertThat(d.held().code()).isEqualTo("METRICS_FAILED");
        assertThat(d.held().evidence())
                .containsExactly(
                        "errors is outside its limits: 0.2, max 0.05", "query: error_ratio{instance=~\"(n2)\"}");
        assertThat(answers(d)).containsExactly("retry", "rollback", "rollback-all", "skip", "abort");
    }

    @Test
    void theLastNodeIsJudgedBeforeTheRolloutSucceeds() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n3").measure("n3", MetricGateTest::bad);

        assertThat(d.held().node()).isEqualTo("n3");
    }

    @Test
    void aRetryObservesForTheWholeTimeAgain() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n1").measure("n1", MetricGateTest::bad);

        d.control(Control.RETRY).measure("n1", MetricGateTest::good);

        assertThat(verdicts(d.rollout()))
                .extracting(v -> v.attempt() + " " + v.outcome().label() + " " + v.tookMs())
                .containsExactly("1 failed 120000", "2 done 120000");
    }

    @Test
    void aSkipAcceptsOneFailureAndIsOnRecord() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n1").measure("n1", MetricGateTest::bad);

        RolloutState r = end(d.control(Control.SKIP));

        assertThat(r.facts().upgraded()).containsExactly("n1", "n2", "n3");
        assertThat(verdicts(r)).extracting(v -> v.outcome().label()).containsExactly("failed", "done", "done");
        assertThat(verdicts(r).get(0).facts()).containsEntry("skipped", "ann");
    }

    @Test
    void missingDataIsToleratedBrieflyThenRetriedAndThenAFailure() {
        Drive d = drive(shop(), 1, Then.HOLD, Watched.ERRORS).untilObserving("n1");

        d.measure("n1", MetricGateTest::down).wait(Duration.ofSeconds(29)).measure("n1", MetricGateTest::down);
        assertThat(d.rollout().node("n1")).isInstanceOf(NodeState.Gating.class);
        d.wait(Duration.ofSeconds(1)).measure("n1", MetricGateTest::down);
        assertThat(d.rollout().node("n1")).isInstanceOf(NodeState.Retrying.class);
        d.wait(Duration.ofSeconds(1))
                .tick()
                .measure("n1", MetricGateTest::down)
                .wait(Engine.PERMIT_RETRY)
                .measure("n1", MetricGateTest::down);

        assertThat(d.held().sentence())
                .isEqualTo("n1 failed a metric gate: errors cannot be evaluated: the query failed: no connection");
    }

    @Test
    void anObservationWithoutResultsNeverPasses() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n1").wait(Duration.ofHours(1));

        d.send(new Event.GateObserved("n1", GatePurpose.METRICS, 1, d.view(), ExternalCheckResults.none(), d.now()));

        assertThat(d.rollout().node("n1")).isInstanceOf(NodeState.Gating.class);
        assertThat(verdicts(d.rollout())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ROLLBACK_NODE, n2", "ROLLBACK_ALL, n1 n2"})
    void thePolicyRollsBackAndTheRollbackIsNotGated(Then then, String nodes) {
        RolloutState r =
                end(drive(shop(), 0, then, Watched.ERRORS).untilObserving("n2").measure("n2", MetricGateTest::bad));

        assertThat(r.status().label()).isEqualTo("rolled-back");
        assertThat(r.rollbacks().keySet()).containsExactly(nodes.split(" ", -1));
        assertThat(r.changed("n3")).isFalse();
        assertThat(verdicts(r)).hasSize(2);
    }

    @Test
    void canariesAreJudgedOnceAndRolledBackTogether() {
        Drive d = drive(shop().canaries(TWO), 0, Then.ROLLBACK_NODE, Watched.LATENCY);

        RolloutState r = end(d.untilObserving("n2").measure("n2", MetricGateTest::slowCanaries));

        assertThat(queries(r, "query.latency")).containsExactly("latency{instance=~\"(n1|n2)\"}");
        assertThat(queries(r, "baseline.latency")).containsExactly("latency{instance=~\"(n3)\"}");
        assertThat(r.rollbacks().keySet()).containsExactly("n1", "n2");
        assertThat(r.facts().upgraded()).isEmpty();
        assertThat(r.status())
                .isInstanceOfSatisfying(
                        RolloutStatus.RolledBack.class,
                        back -> assertThat(back.all()).isFalse());
    }

    @Test
    void aCanaryThatPassedItsOwnGatesStays() {
        Drive d = drive(shop().canaries(TWO), 0, Then.ROLLBACK_NODE, Watched.ERRORS, Watched.LATENCY);

        RolloutState r =
                end(d.untilObserving("n2").measure("n2", q -> value(q.promql().startsWith("error") ? 1 : 0)));

        assertThat(r.rollbacks().keySet()).containsExactly("n2");
    }

    @Test
    void thePauseAfterTheCanariesFollowsTheirGate() {
        Drive d = drive(shop().canaries(new Canaries(1, List.of(), true)), Watched.LATENCY);

        d.untilObserving("n1").measure("n1", MetricGateTest::good);

        assertThat(CanaryPause.of(d.rollout())).isPresent();
    }

    @Test
    void withoutCanariesTheFirstNodeThatChangesIsTheCanary() {
        Drive skipsFirst = drive(shop().migratesEverywhere(), Watched.LATENCY)
                .untilWorking("n1", Phase.BACKUP)
                .answer("n1", StepReport.Outcome.FAILED)
                .control(Control.SKIP);

        assertThat(verdicts(end(drive(shop(), Watched.LATENCY))))
                .extracting(StepRecord::node)
                .containsExactly("n1");
        assertThat(verdicts(end(skipsFirst))).extracting(StepRecord::node).containsExactly("n2");
    }

    @Test
    void aSkippedLastCanaryDoesNotSkipTheGate() {
        Drive d = drive(shop().canaries(TWO), Watched.LATENCY)
                .untilWorking("n2", Phase.BACKUP)
                .answer("n2", StepReport.Outcome.FAILED)
                .control(Control.SKIP);

        d.measure("n1", q -> value(q.promql().contains("n1") ? 1 : 0)).control(Control.RETRY);

        assertThat(verdicts(end(d)))
                .extracting(v -> v.node() + " " + v.outcome().label())
                .containsExactly("n1 failed", "n1 done");
    }

    @Test
    void atTheLastNodeTheBaselineIsFromTheStartOfTheRollout() {
        MetricGate l = Watched.LATENCY;
        RolloutState r = end(drive(
                shop(), new MetricGate("latency", l.query(), false, l.observe(), l.min(), l.max(), l.baseline())));

        assertThat(queries(r, "baseline.latency"))
                .containsExactly(
                        "latency{instance=~\"(n2|n3)\"}",
                        "latency{instance=~\"(n3)\"}",
                        "latency{instance=~\"(n1|n2|n3)\"} at " + r.startedAt());
        assertThat(queries(r, "metric.latency").get(2)).contains("baseline is from the start of the rollout");
    }

    @Test
    void parallelNodesAreJudgedTogether() {
        RolloutState r = end(drive(shop().bounds(2, 1), Watched.ERRORS));

        assertThat(queries(r, "query.errors"))
                .containsExactly("error_ratio{instance=~\"(n1)\"}", "error_ratio{instance=~\"(n2|n3)\"}");
    }

    @Test
    void aFullStopIsJudgedOnceWhenAllServeAgainAndOnlyHeld() {
        Drive d = drive(shop().mode(Mode.FULL_STOP), 0, Then.ROLLBACK_ALL, Watched.ERRORS, Watched.LATENCY);
        d.until(r -> r.nodes().values().stream().anyMatch(TurnGates::holds));

        d.measure(TurnGates.pending(d.rollout()).orElseThrow(), MetricGateTest::bad);

        assertThat(d.rollout().facts().outOfService()).isEmpty();
        assertThat(verdicts(d.rollout()))
                .hasSize(3)
                .allSatisfy(v -> assertThat(v.facts()).containsKeys("metric.errors", "metric.latency"));
        assertThat(answers(d)).containsExactly("retry", "skip", "abort");
    }

    @Test
    void anAbortDoesNotWaitForTheObservationAndNeverSucceeds() {
        Drive observing = drive(shop(), Watched.ERRORS).untilObserving("n3").control(Control.ABORT);
        Drive inTurn =
                drive(shop(), Watched.ERRORS).untilWorking("n3", Phase.START).control(Control.ABORT);

        assertThat(observing.rollout().status().label()).isEqualTo("aborted");
        assertThat(end(inTurn).status().label()).isEqualTo("aborted");
    }

    @Test
    void aPauseWaitsForTheVerdict() {
        Drive d = drive(shop(), Watched.ERRORS).untilObserving("n1").control(Control.PAUSE);
        assertThat(d.rollout().status().label()).isEqualTo("pausing");

        assertThat(d.measure("n1", MetricGateTest::good).rollout().status().label())
                .isEqualTo("paused");
    }

    @Test
    void estimatesAndWindowFitIncludeTheObservation() {
        Plan plain = shop().plan();
        Plan gated = Watched.with(plain, Watched.metrics(Watched.ERRORS, Watched.LATENCY));

        assertThat(needs(gated).minus(needs(plain))).isEqualTo(Duration.ofMinutes(5 + 2 + 2));
        assertThat(PlanViews.plan(gated, true).getBatchesList())
                .filteredOn(b -> b.getObserveMs() > 0)
                .extracting(b -> b.getMetricGatesList() + " " + b.getObserveMs())
                .containsExactly("[errors, latency] 300000", "[errors] 120000", "[errors] 120000");
    }

    @Test
    void theTimeLeftCountsEachObservationOnce() {
        Drive gated = drive(shop(), Watched.ERRORS).untilObserving("n2").wait(Duration.ofSeconds(20));
        Drive plain = Drive.of(shop()).untilWorking("n3", Phase.BACKUP);

        assertThat(RemainingTime.of(gated.rollout(), gated.now()))
                .contains(RemainingTime.of(plain.rollout(), plain.now())
                        .orElseThrow()
                        .plusSeconds(100 + 120));
    }

    private static Duration needs(Plan plan) {
        return PlanSegment.of(plan).stream().map(PlanSegment::needs).reduce(Duration.ZERO, Duration::plus);
    }
}
