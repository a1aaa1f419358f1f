package dev.rota.coordinator.rollout.engine;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.layout.PlanSegment;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState.Ready;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.NodeState.Waiting;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.FinalBackup;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Repeats backups and announcements that became stale while a rollout waited before the turns they were made for. */
final class BackupFreshness {
    /** How long a backup or announcement stays valid before its turn. */
    static final Duration MAX_AGE = Duration.ofMinutes(15);

    private BackupFreshness() {}

    /** Rewinds a resumed rollout to repeat the stale steps that precede its next turn. */
    static RolloutState resume(RolloutState state, Instant now) {
        // Once a full stop has begun, a later backup would have the operator's manual changes for the new release.
        boolean stopping = state.hop().mode() == Mode.FULL_STOP
                && !state.facts().outOfService().isEmpty();
        if (stopping || !state.rollbacks().isEmpty() || state.currentBatch().isEmpty()) {
            return state;
        }
        int first = state.batch();
        while (first > 0 && !state.plan().beginsHop(first) && PlanSegment.leads(state.plan(), first - 1)) {
            first--;
        }
        int from = first;
        boolean again = old(state, r -> from <= r.batch() && r.batch() < state.batch(), now);
        return again ? from(state, first) : turns(state, now);
    }

    /** Holds a rollout whose {@link FinalBackup} is outdated and cannot be repeated. */
    static RolloutState hold(RolloutState s, Instant now) {
        String node = s.batchNodes()
                .min(Comparator.comparing(n -> !(s.node(n) instanceof Ready)))
                .orElseThrow();
        List<Plan.PlannedStep> lane =
                s.plan().batches().get(s.batch()).lane(node).orElseThrow().steps();
        int step = Math.min(s.node(node).step(), lane.size() - 1);
        RolloutState stuck = s.with(node, new Stuck(step, lane.get(step).phase(), 0, Optional.empty()));
        GateProblem problem = new GateProblem(
                HoldCode.DATA_CHANGED,
                s.hop().from() + " has served after its backup, which cannot be repeated because "
                        + s.hop().to() + " is partly installed; roll back, which keeps the data, and upgrade again",
                node);
        Event.Rechecked found = new Event.Rechecked(node, List.of(problem), List.of(), Map.of(), now);
        return FailureHandler.hold(stuck, OutsideChanges.hold(stuck, found));
    }

    private static RolloutState from(RolloutState state, int batch) {
        RolloutState s = state.withBatch(batch);
        for (String node : state.nodes().keySet()) {
            s = s.with(s.facts().notBackedUp(node)).with(node, new Waiting());
        }
        return StepScheduler.open(s);
    }

    /** Repeats stale backups that are part of the turns themselves. */
    private static RolloutState turns(RolloutState state, Instant now) {
        RolloutState s = state;
        for (String node : state.nodes().keySet()) {
            if (s.node(node) instanceof Ready r
                    && s.lane(node).subList(0, r.step()).stream().allMatch(PlanSegment::leads)
                    && old(s, x -> x.batch() == state.batch() && x.node().equals(node), now)) {
                s = s.with(s.facts().notBackedUp(node)).with(node, r.restarted());
            }
        }
        return s;
    }

    /** Whether the latest matching record is older than {@link #MAX_AGE}. */
    private static boolean old(RolloutState s, Predicate<StepRecord> kind, Instant now) {
        return s.history().stream()
                .filter(kind)
                .max(Comparator.comparing(StepRecord::finishedAt))
                .filter(r -> r.finishedAt().plus(MAX_AGE).isBefore(now))
                .isPresent();
    }
}
