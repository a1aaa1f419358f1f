package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Estimates the work that a rollout has left, from its own finished steps, or else from the plan's estimates. */
public final class RemainingTime {
    /** They run once, at the end, so no earlier turn has measured them. */
    private static final Set<Phase> CLOSING = EnumSet.of(Phase.CLEANUP, Phase.FINALIZE, Phase.CONTRACT, Phase.COPY);

    private final RolloutState rollout;
    private final Instant now;
    private final Map<Phase, Duration> measured = new EnumMap<>(Phase.class);
    private boolean unknown;

    private RemainingTime(RolloutState rollout, Instant now) {
        this.rollout = rollout;
        this.now = now;
        Map<Phase, Map<String, Long>> byTurn = new EnumMap<>(Phase.class);
        for (StepRecord r : rollout.history()) {
            boolean observation = r.gate().filter(GatePurpose::followsTurn).isPresent();
            if (r.outcome() == StepReport.Outcome.DONE && !observation && !r.back() && !r.undo() && !inProgress(r)) {
                byTurn.computeIfAbsent(r.phase(), phase -> new TreeMap<>())
                        .merge(r.batch() + "/" + r.node(), r.tookMs(), Long::sum);
            }
        }
        byTurn.forEach((phase, took) -> measured.put(
                phase,
                Duration.ofMillis(
                        took.values().stream().mapToLong(Long::longValue).sum() / took.size())));
    }

    /** Without waits for an operator or the calendar. Empty if it has ended, rolls back, or has a phase without an estimate. */
    public static Optional<Duration> of(RolloutState rollout, Instant now) {
        return rollout.status().ended() || !rollout.rollbacks().isEmpty()
                ? Optional.empty()
                : new RemainingTime(rollout, now).total();
    }

    /** A step and its gates count together, so a part of them is no measurement yet. */
    private boolean inProgress(StepRecord r) {
        List<PlannedStep> lane = r.batch() == rollout.batch() ? rollout.lane(r.node()) : List.of();
        int step = step(r.node(), lane);
        return step < lane.size() && lane.get(step).phase() == r.phase();
    }

    private Optional<Duration> total() {
        List<Plan.Batch> batches = rollout.plan().batches();
        Duration total = observationLeft()
                .plus(MetricCheckpoint.observation(rollout.plan(), rollout.batch() + 1, batches.size()));
        for (int index = rollout.batch(); index < batches.size(); index++) {
            boolean current = index == rollout.batch();
            total = total.plus(batches.get(index).lanes().stream()
                    .filter(lane -> !rollout.leftOut(lane.node()))
                    .map(lane -> current ? rest(lane) : sum(lane.steps()))
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO));
        }
        return unknown ? Optional.empty() : Optional.of(total);
    }

    /** Of the current batch's metric gates, and of a canary's watch once that has begun. */
    private Duration observationLeft() {
        Optional<NodeState> holder = TurnGates.pending(rollout).map(rollout::node);
        if (holder.isPresent()
                && holder.get() instanceof NodeState.Gating g
                && GateStrategy.of(g.purpose()).progress(rollout, g).isPresent()) {
            GateStrategy gate = GateStrategy.of(g.purpose());
            String node = TurnGates.pending(rollout).orElseThrow();
            Duration left =
                    Duration.between(now, gate.notBefore(rollout, node, g).plus(gate.stable(rollout, node, g)));
            Duration later = g.purpose() == GatePurpose.SMOKE
                    ? TurnGates.checkpoint(rollout).observation()
                    : Duration.ZERO;
            return left.isNegative() ? later : left.plus(later);
        }
        return holder.isPresent() ? TurnGates.checkpoint(rollout).observation() : Duration.ZERO;
    }

    private Duration rest(Plan.Lane lane) {
        int step = step(lane.node(), lane.steps());
        if (step >= lane.steps().size()) {
            return Duration.ZERO;
        }
        NodeState state = rollout.node(lane.node());
        Instant since = state instanceof NodeState.Working w
                ? w.since()
                : state instanceof NodeState.Gating g ? g.since() : now;
        Duration left = estimate(lane.steps().get(step)).minus(Duration.between(since, now));
        return sum(lane.steps().subList(step + 1, lane.steps().size())).plus(left.isNegative() ? Duration.ZERO : left);
    }

    /** The index of the step that a node is at in the current batch; the lane's size once it is through. */
    private int step(String node, List<PlannedStep> lane) {
        NodeState state = rollout.node(node);
        if (state instanceof NodeState.Ready s) {
            return s.step();
        } else if (state instanceof NodeState.Working s) {
            return s.step();
        } else if (state instanceof NodeState.Gating s) {
            return s.step();
        } else if (state instanceof NodeState.Retrying s) {
            return s.step();
        } else if (state instanceof NodeState.Stuck s) {
            return s.step();
        }
        return rollout.historyOf(node).stream().anyMatch(r -> r.batch() == rollout.batch()) ? lane.size() : 0;
    }

    private Duration sum(List<PlannedStep> steps) {
        return steps.stream().map(this::estimate).reduce(Duration.ZERO, Duration::plus);
    }

    private Duration estimate(PlannedStep step) {
        Optional<Duration> estimate =
                Optional.ofNullable(measured.get(step.phase())).or(step::estimate);
        unknown |= estimate.isEmpty() && step.acts() && !step.undo() && !CLOSING.contains(step.phase());
        return estimate.orElse(Duration.ZERO);
    }
}
