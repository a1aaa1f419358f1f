package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Relates a rollout to the later rollouts of its cluster, including attempts to roll it back. */
final class RollbackChain {
    private final RolloutState state;
    private final List<RolloutState> before;
    private final List<RolloutState> after;

    RollbackChain(CoordinatorState all, RolloutState state) {
        List<RolloutState> ofCluster = all.rolloutsOf(state.plan().cluster()).toList();
        this.state = state;
        this.before =
                ofCluster.stream().takeWhile(r -> !r.id().equals(state.id())).toList();
        this.after = ofCluster.stream().skip(before.size() + 1L).toList();
    }

    /** Later rollouts, oldest first, except {@link #attempts}, {@link #completedRestore completed restores} and rolled-back ones. */
    List<RolloutState> later() {
        Set<String> attempts = attempts().stream().map(RolloutState::id).collect(Collectors.toSet());
        List<RolloutState> later = new ArrayList<>();
        for (RolloutState r : after) {
            Optional<RolloutState> reverted = later.stream()
                    .filter(earlier -> rollsBack(r, earlier) && complete(r))
                    .filter(earlier ->
                            state.plan().reload().isEmpty() && earlier.plan().operation() instanceof Operation.Upgrade)
                    .findFirst();
            if (reverted.isPresent()) {
                later.removeIf(other -> other.id().equals(reverted.get().id()) || rollsBack(other, reverted.get()));
            } else if (!attempts.contains(r.id()) && !completedRestore(r) && !rolledItselfBack(r)) {
                later.add(r);
            }
        }
        return later;
    }

    /** An upgrade whose own rollback has returned every node counts like one that a later plan has rolled back. */
    private boolean rolledItselfBack(RolloutState r) {
        Map<String, Version> left = RolloutHistory.left(r);
        return state.plan().reload().isEmpty()
                && r.plan().operation() instanceof Operation.Upgrade
                && r.status() instanceof RolloutStatus.RolledBack
                && r.plan().members().stream().allMatch(m -> m.version().equals(left.get(m.node())));
    }

    /**
     * A restore that succeeded, at once or in a later attempt, leaves consistent data of the installed release. It may have replaced
     * modules, so it still prevents rolling back a reload.
     */
    private boolean completedRestore(RolloutState r) {
        return state.plan().reload().isEmpty()
                && r.plan().operation() instanceof Operation.Restore restore
                && after.stream()
                        .dropWhile(other -> !other.id().equals(r.id()))
                        .anyMatch(other -> other.status() instanceof RolloutStatus.Succeeded
                                && other.plan().operation() instanceof Operation.Restore again
                                && again.node().equals(restore.node()));
    }

    /** Whether a rollback has returned all its nodes. It also succeeds if an operator skips some. */
    private static boolean complete(RolloutState rollback) {
        return rollback.status() instanceof RolloutStatus.Succeeded && !skippedTurn(rollback);
    }

    private static boolean skippedTurn(RolloutState r) {
        return r.plan().batches().stream().flatMap(b -> b.lanes().stream()).anyMatch(lane -> r.leftOut(lane.node()));
    }

    /** What a later rollout rolls back, if that is this rollout, or another later one whose rollback is incomplete. */
    Optional<String> target(RolloutState later) {
        return later.plan()
                .rollbackOf()
                .filter(id -> complete(later)
                        ? id.equals(state.id())
                        : later().stream().anyMatch(r -> r.id().equals(id)));
    }

    /** Its complete rollback. */
    Optional<String> rolledBackBy() {
        return after.stream()
                .filter(r -> rollsBack(r, state) && complete(r))
                .map(RolloutState::id)
                .findFirst();
    }

    /** The incomplete rollbacks of this rollout, and the ended rollouts that rolled those back in turn; oldest first. */
    List<RolloutState> attempts() {
        List<RolloutState> attempts = new ArrayList<>();
        for (RolloutState r : after) {
            boolean givenUp = rollsBack(r, state) && !complete(r);
            if (r.status().ended() && (givenUp || attempts.stream().anyMatch(a -> rollsBack(r, a)))) {
                attempts.add(r);
            }
        }
        return attempts;
    }

    /** The ids of the hops that an attempt has fully rolled back, each together with all later hops. */
    Set<String> hopsRolledBack() {
        List<RolloutState> attempts = attempts();
        return attempts.stream()
                .filter(a -> rollsBack(a, state))
                .filter(a -> attempts.stream().noneMatch(r -> rollsBack(r, a) && !RolloutHistory.leftAllAsItWas(r)))
                .flatMap(a -> a.plan().hops().stream()
                        .filter(hop -> a.plan().endOf(hop) <= a.batch())
                        // Turns can be skipped only in the last hop.
                        .filter(hop -> a.plan().endOf(hop) < a.plan().batches().size() || !skippedTurn(a)))
                .flatMap(hop -> hop.rollbackOf().stream())
                .map(RollbackSource::hopId)
                .collect(Collectors.toSet());
    }

    /** The earlier rollout that left the data inconsistent with the release that this one started from. */
    Optional<String> halfChangedBy() {
        return earlierAttempt().or(this::brokenOff).map(RolloutState::id);
    }

    /** An earlier attempt at the same rollback. The data that it restored belongs to the rollback's target release. */
    private Optional<RolloutState> earlierAttempt() {
        return before.stream()
                .filter(RolloutHistory::changesDataInItsHop)
                .reduce((a, b) -> b)
                .filter(r -> r.plan().rollbackOf().isPresent()
                        && r.plan().rollbackOf().equals(state.plan().rollbackOf()));
    }

    /** An earlier rollout that left a data change unfinished; empty if the product has been started since. */
    private Optional<RolloutState> brokenOff() {
        List<String> nodes =
                state.plan().members().stream().map(Plan.Member::node).toList();
        if (!state.plan().basis().keySet().containsAll(PlanBasis.stopped(nodes).keySet())) {
            return Optional.empty();
        }
        return before.stream()
                .filter(r -> RolloutHistory.changesDataInItsHop(r)
                        || r.history().stream().anyMatch(s -> done(s, Phase.START)))
                .reduce((a, b) -> b)
                .filter(RollbackChain::leftDataUnfinished);
    }

    /** Whether the last hop has started a data-changing step and left one unfinished. */
    private static boolean leftDataUnfinished(RolloutState r) {
        return RolloutHistory.changesDataInItsHop(r)
                && IntStream.range(r.batch(), r.plan().endOf(r.hop()))
                        .anyMatch(batch -> r.plan().batches().get(batch).lanes().stream()
                                .anyMatch(lane -> owesData(r, batch, lane)));
    }

    private static boolean owesData(RolloutState r, int batch, Plan.Lane lane) {
        return lane.steps().stream()
                .map(Plan.PlannedStep::phase)
                .filter(RolloutHistory.CHANGES_DATA::contains)
                .anyMatch(phase -> r.history().stream()
                        .noneMatch(s -> s.batch() == batch && s.node().equals(lane.node()) && done(s, phase)));
    }

    private static boolean done(StepRecord step, Phase phase) {
        return step.phase() == phase && step.gate().isEmpty() && step.outcome() == StepReport.Outcome.DONE;
    }

    private static boolean rollsBack(RolloutState r, RolloutState other) {
        return r.plan().rollbackOf().equals(Optional.of(other.id()));
    }
}
