package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * A Prometheus whose answers are good, bad, missing or lost, and the invariant of metric gates: no later turn begins and no rollout
 * succeeds until each changed node has served for the observation time and Prometheus has then answered well for it, or an operator has
 * skipped the gate.
 */
final class MetricSource {
    private static final String RULE = "metric gates";

    private final World world;
    private final Schedule schedule;
    private final SortedMap<String, StepRecord> unjudged = new TreeMap<>();
    private final Map<String, Long> goodAtMs = new HashMap<>();
    private final Map<String, Long> servingSinceMs = new HashMap<>();
    private long unreachableUntilMs;

    MetricSource(World world) {
        this.world = world;
        this.schedule = world.schedule();
    }

    /** The configuration of a coordinator, for plans with {@link Watched#ERRORS}. */
    ExternalMonitoring asked(Executor process, MetricPolicy policy) {
        ClusterChecks.Metrics metrics = new ClusterChecks.Metrics(policy, Map.of(), Duration.ofSeconds(5));
        return new ExternalMonitoring(
                (check, timeout, answer) -> {
                    if (!schedule.chance(5)) {
                        CheckResult result = answer((Check.Query) check);
                        schedule.in(1 + schedule.random(2_000), () -> process.execute(() -> answer.accept(result)));
                    }
                },
                Map.of(world.plan().cluster(), Unmonitored.exceptFor(Optional.of(metrics))));
    }

    private CheckResult answer(Check.Query check) {
        if (schedule.nowMs() >= unreachableUntilMs && schedule.chance(5)) {
            unreachableUntilMs = schedule.nowMs() + schedule.random(120_000);
        }
        if (schedule.nowMs() < unreachableUntilMs) {
            return schedule.chance(50) ? new CheckResult(false, "no connection") : new CheckResult(true, "");
        }
        if (schedule.chance(15)) {
            return new CheckResult(true, "", Map.of("", schedule.chance(50) ? 0.2 : Double.NaN));
        }
        String promql = check.query().promql();
        if (promql.startsWith("error_ratio")) {
            world.plan().members().stream()
                    .filter(m -> promql.contains(m.node()))
                    .forEach(m -> goodAtMs.put(m.node(), schedule.nowMs()));
        }
        return new CheckResult(true, "", Map.of("", 0.01));
    }

    void committed(RolloutState before, RolloutState after, Event event) {
        if (after.plan().monitoringPolicy().metrics().isEmpty()) {
            return;
        }
        after.history().subList(before.history().size(), after.history().size()).forEach(r -> recorded(before, r));
        if (event instanceof Event.Controlled c
                && c.control() == Event.Control.SKIP
                && before.nodes().values().stream().anyMatch(TurnGates::holds)) {
            unjudged.clear();
        }
        boolean laterTurn = after.rollbacks().isEmpty()
                && unjudged.values().stream().anyMatch(r -> r.batch() < after.batch())
                && (!before.facts().outOfService().containsAll(after.facts().outOfService())
                        || !ReloadRules.unproven(before).containsAll(ReloadRules.unproven(after)));
        if (laterTurn || (after.status() instanceof RolloutStatus.Succeeded && !unjudged.isEmpty())) {
            throw new Breach(RULE, "the rollout went on although " + unjudged.keySet() + " did not pass");
        }
    }

    private void recorded(RolloutState before, StepRecord r) {
        boolean metrics = r.gate().equals(Optional.of(GatePurpose.METRICS));
        if (metrics && !before.rollbacks().isEmpty()) {
            throw new Breach(RULE, "the rollback of " + before.rollbacks().keySet() + " was gated");
        }
        if (r.outcome() != StepReport.Outcome.DONE || r.back()) {
            return;
        }
        if (r.gate().equals(Optional.of(GatePurpose.VERIFY)) || r.phase() == Phase.UNDRAIN) {
            unjudged.put(r.node(), r);
            servingSinceMs.put(
                    r.node(), Duration.between(Situation.T0, r.finishedAt()).toMillis());
        } else if (metrics && unjudged.remove(r.node()) != null) {
            long observedMs = goodAtMs.getOrDefault(r.node(), 0L) - servingSinceMs.getOrDefault(r.node(), 0L);
            if (observedMs < Watched.ERRORS.observe().toMillis()) {
                throw new Breach(RULE, r.node() + " passed with an answer from " + observedMs + " ms after its return");
            }
        }
    }
}
