package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.rollout.cluster.CopyAbort;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.cluster.NeighbourRules;
import dev.rota.coordinator.rollout.cluster.QuorumRules;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.FinalBackup;
import dev.rota.coordinator.rollout.turn.OldRelease;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.coordinator.rollout.turn.Waits;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Advances a rollout by starting every step that is ready, opening the next batch, or finishing. */
final class StepScheduler {
    private static final Set<Phase> TAKES_OUT = Set.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);

    private StepScheduler() {}

    static RolloutState advance(RolloutState state, Instant now) {
        RolloutState s = ParallelTurnRules.afterFailure(
                CalendarGate.keepInService(WindowCloseRules.endTurns(state, now), now), now);
        if (EarlyAbort.due(s) || CopyAbort.due(s)) {
            s = s.with(s.status().continues());
        }
        if (s.status() instanceof RolloutStatus.Held) {
            return held(s, now);
        }
        boolean onward = false;
        if (aborting(s)) {
            s = TurnGates.abandon(s);
        }
        if (s.status() instanceof RolloutStatus.WaitingForCalendar
                && !s.unconfirmed().isEmpty()) {
            s = s.with(new RolloutStatus.Running());
        }
        while (mayStart(s.status())) {
            boolean turnsBack = EarlyAbort.due(s);
            if (turnsBack) {
                s = EarlyAbort.turnBack(s, now);
            }
            List<String> open = s.unconfirmed().stream().map(ManualStep::id).toList();
            if (!open.isEmpty() && !undoing(s) && !turnsBack && !OldRelease.returning(s)) {
                return s.with(
                        new RolloutStatus.Unconfirmed(open, now, s.status().asked()));
            }
            Optional<Batch> batch = s.currentBatch();
            if (batch.isEmpty()) {
                return end(s, now);
            }
            Optional<RolloutStatus.WaitingForCalendar> bar = CalendarGate.batchObstacle(s, onward, now);
            if (bar.isPresent()) {
                s = CalendarGate.wait(s, bar.get(), now);
                continue;
            }
            Optional<FinalBackup> outdated = FinalBackup.of(s).filter(FinalBackup::isDue);
            if (outdated.isPresent() && !turnsBack) {
                if (s.nodes().values().stream().anyMatch(NodeState.Working.class::isInstance)) {
                    return s;
                } else if (!outdated.get().canBeRepeated()) {
                    return BackupFreshness.hold(s, now);
                }
                s = outdated.get().repeated();
                continue;
            }
            boolean nothingToTurnBack = turnsBack && s.rollbacks().isEmpty();
            if (EarlyAbort.onlyBackedUp(s) || nothingToTurnBack || CopyAbort.due(s)) {
                if (s.nodes().values().stream().anyMatch(NodeState.Working.class::isInstance)) {
                    return s;
                }
                s = abort(s, s.status().asked().orElseThrow().by(), now);
                continue;
            }
            s = startReady(s, batch.get(), now);
            if (s.status() instanceof RolloutStatus.Held) {
                return held(ParallelTurnRules.afterFailure(s, now), now);
            }
            bar = CalendarGate.midBatchWait(s, now);
            if (bar.isPresent()) {
                s = CalendarGate.wait(s, bar.get(), now);
                continue;
            }
            if (!mayStart(s.status()) || !finished(s, batch.get())) {
                return s;
            }
            Optional<String> unjudged = TurnGates.pending(s);
            if (unjudged.isPresent() && s.status() instanceof RolloutStatus.Stopping st && st.abort()) {
                s = abort(s, st.by(), now);
                continue;
            } else if (unjudged.isPresent()) {
                return TurnGates.open(s, unjudged.get(), now);
            }
            if (s.rollbacks().isEmpty()) {
                s = openNext(s, now);
                onward = true;
                continue;
            }
            boolean last = batch.get().undoes();
            Optional<String> next = last ? Optional.empty() : NodeRollbackSteps.next(s);
            if (next.isPresent() && s.status() instanceof RolloutStatus.Running) {
                RolloutState all = s;
                s = CalendarGate.allHeld(s, now).map(all::with).orElseGet(() -> turnBackAsWell(all, next.get(), now));
            } else if (next.isPresent() && s.status() instanceof RolloutStatus.Stopping st && !st.abort()) {
                return s.with(new RolloutStatus.Paused(st.by(), now));
            } else if (last || Compensations.noneOpen(s)) {
                return s.with(rolledBack(s, now));
            } else {
                s = undo(s, Set.of());
            }
        }
        return s;
    }

    /** Succeeds, unless the last smoke gate no longer says how the nodes are. Then it is repeated first. */
    private static RolloutState end(RolloutState s, Instant now) {
        Optional<String> holder = TurnGates.pending(s)
                .filter(node -> !(s.node(node) instanceof NodeState.Waiting) || SmokeEvaluation.outdated(s, now));
        if (holder.isEmpty()) {
            return s.with(new RolloutStatus.Succeeded(now));
        }
        return s.status() instanceof RolloutStatus.Stopping st && st.abort()
                ? abort(s, st.by(), now)
                : TurnGates.open(s, holder.get(), now);
    }

    /** During a hold no new turn starts, but turns in progress continue until their nodes serve. */
    private static RolloutState held(RolloutState s, Instant now) {
        RolloutState t = BudgetRules.spent(s) ? finish(s, now) : comeBack(s, now);
        return Waits.dueAbort(t)
                .map(asked -> abort(t, asked.by(), now))
                .map(aborted -> aborted.status().ended() ? aborted : advance(aborted, now))
                .orElse(t);
    }

    /** Advances the nodes that continue during a budget hold to the next safe point. */
    private static RolloutState finish(RolloutState state, Instant now) {
        RolloutState s = state;
        for (Optional<Batch> batch = s.currentBatch(); batch.isPresent(); batch = s.currentBatch()) {
            for (String node : busy(s, batch.get()).toList()) {
                if (s.node(node) instanceof NodeState.Ready r
                        && (r.step() >= s.lane(node).size() || BudgetRules.continues(s, node))
                        && ParallelTurnRules.blocker(s, node, r).isEmpty()) {
                    s = startNext(s, node, r, now);
                }
            }
            if (!finished(s, batch.get()) || !BudgetRules.nextBatchContinues(s)) {
                return s;
            }
            s = open(s.withBatch(s.batch() + 1));
        }
        return s;
    }

    /** Whether the rollout is ending early and only compensations remain. */
    static boolean undoing(RolloutState s) {
        boolean early = !s.rollbacks().isEmpty() || aborting(s);
        return early && s.currentBatch().filter(Plan.Batch::undoes).isPresent();
    }

    /** Advances the parallel nodes that have left or stopped until they serve again. Nothing else starts. */
    private static RolloutState comeBack(RolloutState s, Instant now) {
        return s.currentBatch().map(b -> startReady(s, b, now)).orElse(s);
    }

    /** Opens the lanes of the current batch, unless a rollback has started. */
    static RolloutState open(RolloutState state) {
        if (!state.rollbacks().isEmpty()) {
            return state;
        }
        RolloutState s = state;
        for (Plan.Lane lane : s.currentBatch().map(Batch::lanes).orElse(List.of())) {
            if (s.node(lane.node()) instanceof NodeState.Waiting w) {
                s = s.with(lane.node(), w.begin());
            }
        }
        return s;
    }

    private static RolloutState openNext(RolloutState state, Instant now) {
        if (state.status() instanceof RolloutStatus.Stopping st && undoing(state)) {
            return state.with(new RolloutStatus.Aborted(st.by(), now));
        }
        RolloutState s = state.withBatch(state.batch() + 1);
        if (s.plan().beginsHop(s.batch())) {
            s = s.with(s.facts().nextHop()).withMixedSince(Optional.empty());
        }
        boolean safe = s.currentBatch().map(Batch::safePoint).orElse(false);
        if (safe && s.status() instanceof RolloutStatus.Stopping stopping) {
            return stopping.abort()
                    ? abort(s, stopping.by(), now)
                    : s.with(new RolloutStatus.Paused(stopping.by(), now));
        }
        if (s.status() instanceof RolloutStatus.Running
                && s.plan().turns().pausesBefore().contains(s.batch())) {
            return s.with(new RolloutStatus.Paused(RolloutStatus.Paused.BY_PLAN, now));
        }
        return open(s);
    }

    /** Starts the rollback of a node that is upgraded and in service. */
    private static RolloutState turnBackAsWell(RolloutState s, String node, Instant now) {
        NodeRollback first = s.rollbacks().values().stream()
                .filter(NodeRollback::all)
                .findFirst()
                .orElseGet(() -> s.rollbacks().values().iterator().next());
        NodeRollback turnback =
                new NodeRollback(first.by(), now, first.why(), first.all(), NodeRollbackSteps.steps(s, node));
        NodeState begun = s.node(node) instanceof NodeState.Waiting w ? w.begin() : s.node(node);
        return s.turned(node, turnback).with(s.facts().rollbackStarted(node)).with(node, begun);
    }

    private static RolloutStatus rolledBack(RolloutState s, Instant now) {
        NodeRollback first = s.rollbacks().values().iterator().next();
        boolean all = s.rollbacks().values().stream().anyMatch(NodeRollback::all);
        boolean done = s.rollbacks().keySet().stream().allMatch(s.facts()::serving)
                && NodeRollbackSteps.next(s).isEmpty();
        // A release that was never installed has not failed.
        if ((!done || OldRelease.returning(s)) && s.status() instanceof RolloutStatus.Stopping st && st.abort()) {
            return new RolloutStatus.Aborted(st.by(), now);
        }
        return new RolloutStatus.RolledBack(first.by(), now, all);
    }

    private static boolean aborting(RolloutState s) {
        return s.status() instanceof RolloutStatus.Stopping st && st.abort();
    }

    private static boolean mayStart(RolloutStatus status) {
        return status instanceof RolloutStatus.Running || status instanceof RolloutStatus.Stopping;
    }

    private static boolean finished(RolloutState s, Batch batch) {
        return busy(s, batch).allMatch(n -> s.node(n) instanceof NodeState.Waiting);
    }

    /** The nodes of the batch, and the nodes of earlier batches that are rolling back. */
    private static Stream<String> busy(RolloutState s, Batch batch) {
        return Stream.concat(batch.lanes().stream().map(Plan.Lane::node), s.rollbacks().keySet().stream())
                .distinct();
    }

    private static RolloutState startReady(RolloutState state, Batch batch, Instant now) {
        RolloutState s = state;
        for (String node : busy(state, batch).toList()) {
            boolean active = mayStart(s.status()) || s.status() instanceof RolloutStatus.Held;
            if (active
                    && s.node(node) instanceof NodeState.Ready r
                    && ParallelTurnRules.mayStart(s, node, r)
                    && CalendarGate.takeOutObstacle(s, node, r.step(), now).isEmpty()) {
                s = startNext(s, node, r, now);
            }
        }
        return s;
    }

    /** Starts the node's next step, skipping an undo with nothing to undo, a withheld finalize and a waived backup. */
    private static RolloutState startNext(RolloutState s, String node, NodeState.Ready ready, Instant now) {
        List<PlannedStep> steps = s.lane(node);
        NodeState.Ready r = ready;
        while (r.step() < steps.size() && nothingToDo(s, node, steps.get(r.step()))) {
            r = r.skip();
        }
        return r.step() >= steps.size() ? s.with(node, r.laneDone()) : start(s, node, r, steps.get(r.step()), now);
    }

    private static boolean nothingToDo(RolloutState s, String node, PlannedStep step) {
        if (step.phase() == Phase.BACKUP && !step.undo() && s.rollbacks().containsKey(node)) {
            return s.restores(node) == RestorePolicy.DISCARD;
        }
        return step.undo()
                ? !Compensations.open(s, node, step.phase())
                : step.phase() == Phase.FINALIZE && FinalizeRules.withheld(s);
    }

    /** Ends the rollout early, after running its compensation batch. */
    static RolloutState abort(RolloutState s, String by, Instant now) {
        boolean tried = s.currentBatch()
                .map(b -> b.undoes() && s.nodes().values().stream().anyMatch(NodeState.Stuck.class::isInstance))
                .orElse(true);
        Set<String> busy = s.nodes().values().stream()
                .flatMap(n -> n instanceof NodeState.Working w ? Stream.of(w.executor()) : Stream.empty())
                .collect(Collectors.toSet());
        RolloutState t = StepResultHandler.abandon(s, "in progress when " + by + " aborted the rollout", now)
                .closing("");
        return tried || Compensations.noneOpen(s)
                ? t.with(new RolloutStatus.Aborted(by, now))
                : undo(t, busy).with(new RolloutStatus.Stopping(true, by, now));
    }

    /** Jumps to the compensation batch. Nodes whose agents are still busy are omitted, and their compensations stay recorded. */
    private static RolloutState undo(RolloutState s, Set<String> busy) {
        int last = Compensations.undoBatch(s);
        RolloutState t = s.withBatch(last);
        for (String node : s.nodes().keySet()) {
            t = t.with(node, new NodeState.Waiting());
        }
        for (Plan.Lane lane : s.plan().batches().get(last).lanes()) {
            t = busy.contains(lane.node()) ? t : t.with(lane.node(), new NodeState.Ready(0));
        }
        return t;
    }

    private static RolloutState start(RolloutState s, String node, NodeState.Ready r, PlannedStep step, Instant now) {
        Optional<GatePurpose> gate = gateBefore(s, node, r.step(), step);
        if (gate.isPresent()) {
            int attempt = s.attempts(node, step.phase()) + 1;
            return s.with(node, r.gate(step.phase(), gate.get(), attempt, now));
        }
        RolloutState t =
                TAKES_OUT.contains(step.phase()) && !s.facts().outOfService().contains(node)
                        ? s.with(s.facts().takenOut(node))
                        : s;
        return work(t, node, r.step(), step, now);
    }

    /** The gate that must pass before a step starts. */
    static Optional<GatePurpose> gateBefore(RolloutState s, String node, int index, PlannedStep step) {
        if (ReloadRules.begins(s, node, index)
                || (!s.plan().operation().operatesProduct() && step.phase() == Phase.INSTALL)) {
            return Optional.of(GatePurpose.TAKE_OUT);
        }
        boolean soft = s.hop().mode() == Mode.SOFT;
        if (soft
                && TAKES_OUT.contains(step.phase())
                && !s.facts().outOfService().contains(node)) {
            return Optional.of(GatePurpose.TAKE_OUT);
        }
        return switch (step.phase()) {
            case DRAIN ->
                s.rollbacks().containsKey(node) && !s.begun(node, Phase.UNDRAIN)
                        ? Optional.of(GatePurpose.STOP)
                        : Optional.empty();
            case LEAVE -> Optional.of(GatePurpose.LEAVE);
            case JOIN -> Optional.of(GatePurpose.JOIN);
            case STOP ->
                (QuorumRules.apply(s, node) && s.facts().member(node)) || NeighbourRules.keepQuorum(s, node)
                        ? Optional.of(GatePurpose.STOP)
                        : Optional.empty();
            case RESTORE ->
                NodeRollbackSteps.restoresFromPeers(s, node) ? Optional.of(GatePurpose.STOP) : Optional.empty();
            case FINALIZE -> Optional.of(GatePurpose.FINALIZE);
            case VERIFY -> step.acts() ? Optional.empty() : Optional.of(GatePurpose.VERIFY);
            default -> Optional.empty();
        };
    }

    /** Starts the step on an agent, or holds the rollout if it needs a peer and none is available. */
    static RolloutState work(RolloutState s, String node, int index, PlannedStep step, Instant now) {
        RolloutState t = s.withAttempt(node, step.phase());
        int attempt = t.attempts(node, step.phase());
        boolean needsPeer = PendingEffects.onPeer(step) || step.phase() == Phase.JOIN;
        Optional<String> peer = needsPeer ? PeerSelector.choose(t, node, step, attempt) : Optional.empty();
        if (needsPeer && peer.isEmpty()) {
            String sentence =
                    "no serving peer is available for the " + step.phase().label() + " step of " + node;
            return FailureHandler.hold(
                    t.with(node, new NodeState.Stuck(index, step.phase(), attempt, Optional.empty())),
                    new RolloutStatus.Held(HoldCode.NO_PEER, node, step.phase(), sentence, List.of(), now));
        }
        String executor = PendingEffects.onPeer(step) ? peer.orElseThrow() : node;
        Instant deadline = now.plus(step.within()).plus(Engine.ANSWER_GRACE);
        return Compensations.dispatched(t, node, step, now)
                .with(node, new NodeState.Working(index, step.phase(), attempt, executor, peer, now, deadline));
    }
}
