package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.Waits;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Obstacle;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.RemedyStep;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The first step of a rollback while a rollout is running. It is a pause, because that can be undone, unless only an abort ends the wait.
 *
 * @param ways the rollbacks that would be possible if the rollout ended at this moment
 */
record RolloutHalt(Situation s, LastUpgrade upgrade, RolloutState r, List<Remedy> ways) {
    /** What is missing now will still be missing at the safe point. */
    private static final List<RefusalCode> MISSING_FILES =
            List.of(RefusalCode.NO_RELEASE, RefusalCode.RELEASE_MISSING, RefusalCode.NO_BACKUP);

    /** Whether a rollback can be expected once the rollout has stopped. In mid-turn the planner may refuse one that the record allows. */
    boolean leadsBack(Collection<Obstacle> obstacles) {
        if (!ways.isEmpty()) {
            return true;
        }
        boolean lacksFiles = obstacles.stream()
                .anyMatch(obstacle -> MISSING_FILES.stream().anyMatch(code -> code.matches(obstacle.code())));
        return isTheUpgrade()
                && switch (reversibility()) {
                    case REVERSIBLE -> true;
                    case WITH_RESTORE -> !lacksFiles;
                    case IRREVERSIBLE -> false;
                };
    }

    /** Whether the work that a pause cannot stop makes a rollback impossible. */
    boolean comesTooLate() {
        boolean stillGoesForward =
                isTheUpgrade() && r.rollbacks().isEmpty() && !needsAbort() && !s.abortReturnsService();
        if (!stillGoesForward || s.recipe().rollback().containsKey(Phase.RESTORE)) {
            return false;
        }
        List<Plan.Batch> batches = r.plan().batches();
        int last = r.batch();
        while (last + 1 < batches.size() && !batches.get(last + 1).safePoint()) {
            last++;
        }
        boolean withinPlan = last >= 0 && last < batches.size();
        return withinPlan
                && r.hop().rollbackPath().obstacle().isEmpty()
                && RollbackFeasibility.afterEachBatch(r.plan()).get(last) == Reversibility.IRREVERSIBLE;
    }

    Remedy remedy() {
        boolean stopsAll = upgrade.rollout().plan().mode() == Mode.FULL_STOP && !r.untouched();
        Remedy remedy = stop().withData(DataEffect.keeping(
                        "the current data for now; the rollback is checked again when " + r.id() + " has stopped"))
                .withDowntime(stopsAll ? Downtime.FULL_STOP : Downtime.NONE)
                .withPartial(true);
        return likelyWay()
                .filter(Remedy::loses)
                .flatMap(Remedy::plan)
                .map(plan -> remedy.withData(DataEffect.ofRestores(s, plan).orElse(remedy.data()))
                        .withDowntime(Downtime.FULL_STOP))
                .orElse(remedy);
    }

    private Remedy stop() {
        if (needsAbort()) {
            return draft("abort " + r.id(), Steps.control(ControlCommand.ABORT, r.id()));
        }
        return r.status().asked().isPresent()
                ? draft("let " + r.id() + " stop", Steps.follow(r.id()))
                : draft("pause " + r.id(), Steps.control(ControlCommand.PAUSE, r.id()));
    }

    private Remedy draft(String action, RemedyStep step) {
        return Remedy.draft(
                RemedyType.HALT,
                Direction.ROLLBACK,
                action + " at its next safe point, then roll back to " + upgrade.previous(),
                step);
    }

    private boolean isTheUpgrade() {
        return r.id().equals(upgrade.rollout().id());
    }

    private Reversibility reversibility() {
        return RolloutHistory.fromHere(r, s.hazards());
    }

    /** The best way, unless it differs from the record about a loss. It then reflects a node in mid-turn, and will change. */
    private Optional<Remedy> likelyWay() {
        return ways.stream()
                .findFirst()
                .filter(way -> !isTheUpgrade() || way.loses() == (reversibility() != Reversibility.REVERSIBLE));
    }

    /** An abort cannot be undone, so the rollback after it must be able to start, and must not interrupt a service that is up. */
    private boolean needsAbort() {
        boolean abortRequested = r.status() instanceof RolloutStatus.Stopping stopping && stopping.abort();
        boolean rollbackIsReady = likelyWay()
                .filter(way -> !way.blocked() && way.steps().get(0).hasControl())
                .filter(way -> s.noneInService() || way.downtime() == Downtime.NONE)
                .isPresent();
        // A pause would install the release first.
        return !abortRequested && (s.abortReturnsService() || (nodeFailsToComeUp() && rollbackIsReady));
    }

    private boolean nodeFailsToComeUp() {
        return r.nodes().keySet().stream()
                .filter(node -> !s.healthy(node))
                .flatMap(node -> awaitedSince(node).stream())
                .anyMatch(since -> since.plus(Waits.LONG).isBefore(s.now()));
    }

    private Optional<Instant> awaitedSince(String node) {
        if (r.node(node) instanceof NodeState.Working step
                && (step.phase() == Phase.START || step.phase() == Phase.VERIFY)) {
            return Optional.of(Waits.begun(r, node, step));
        }
        return r.node(node) instanceof NodeState.Gating gate ? Optional.of(gate.since()) : Optional.empty();
    }
}
