package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Ready;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.OldRelease;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Coordinates parallel lanes in soft mode. Membership changes are serialized, and a node is taken out only after all
 * returned nodes are verified. After a failure, serving nodes stay in service and the others may return.
 */
public final class ParallelTurnRules {
    private static final Set<Phase> GOES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);
    private static final Set<Phase> GONE = EnumSet.of(Phase.LEAVE, Phase.STOP);
    private static final Set<Phase> MEMBERSHIP = EnumSet.of(Phase.LEAVE, Phase.JOIN);

    private ParallelTurnRules() {}

    /**
     * Whether the node may start its next step now. During a hold, only nodes that have left or were stopped continue, until they serve.
     */
    static boolean mayStart(RolloutState s, String node, Ready ready) {
        if (s.status() instanceof RolloutStatus.Held h) {
            boolean all = h.is(HoldCode.SAFETY_RULE) || WindowCloseRules.holds(s);
            return !all
                    && several(s)
                    && isGone(s, node)
                    && blocker(s, node, ready).isEmpty();
        }
        return blocker(s, node, ready).isEmpty();
    }

    /** The node that this one waits for before it may begin its next step. */
    public static Optional<String> blocker(RolloutState s, String node, Ready ready) {
        List<PlannedStep> lane = s.lane(node);
        if (ready.step() < lane.size() && !lane.get(ready.step()).undo() && OldRelease.returning(s)) {
            return OldRelease.awaited(s, node);
        }
        if (!several(s) || ready.step() >= lane.size()) {
            return Optional.empty();
        }
        PlannedStep step = lane.get(ready.step());
        boolean goesOut = GOES_OUT.contains(step.phase()) && !out(s, node);
        if (!goesOut && !MEMBERSHIP.contains(step.phase())) {
            return Optional.empty();
        }
        // The usual case in a wide batch, and much cheaper than the search below.
        Optional<String> changing = s.batchNodes()
                .filter(n -> !n.equals(node) && changesMembers(s.node(n)))
                .findFirst();
        if (changing.isPresent()) {
            return changing;
        }
        boolean onward = !step.back() && (goesOut || step.phase() == Phase.LEAVE);
        return s.nodes().entrySet().stream()
                .filter(e -> !(e.getValue() instanceof NodeState.Waiting) || out(s, e.getKey()))
                .map(Map.Entry::getKey)
                .filter(n -> !n.equals(node))
                .filter(n -> changesMembers(s.node(n))
                        || (unsure(s, n) && !goesBefore(s, node, n))
                        || (onward && unproven(s, n))
                        || (goesOut && helps(s.node(n), node)))
                .findFirst();
    }

    /** The other nodes that are out of service in soft mode, and so may be in any state. */
    static SortedSet<String> elsewhere(RolloutState s, String node) {
        SortedSet<String> out = new TreeSet<>();
        if (s.hop().mode() == Mode.SOFT) {
            out.addAll(s.facts().outOfService());
            out.remove(node);
        }
        return out;
    }

    /** One line for each lane that waits for another. During a hold, also describes the lanes that are not stuck. */
    public static List<String> explained(RolloutState s) {
        if (!several(s) || s.status().ended()) {
            return List.of();
        }
        boolean held = s.status() instanceof RolloutStatus.Held;
        List<String> lines = new ArrayList<>();
        for (String node : s.batchNodes().toList()) {
            NodeState now = s.node(node);
            boolean stuck = now instanceof NodeState.Stuck || now instanceof NodeState.Waiting;
            Optional<String> other = now instanceof Ready r ? blocker(s, node, r) : Optional.empty();
            if (held && !stuck) {
                lines.add(
                        isGone(s, node) && !WindowCloseRules.holds(s)
                                ? node + " continues until it serves again"
                                : node + (out(s, node) ? " is drained and waiting" : " is in service and waiting"));
            }
            other.ifPresent(
                    o -> lines.add(
                            node + " is waiting for " + o
                                    + ": nodes are taken out, leave and join one at a time, and only while those that returned are healthy"));
        }
        return lines;
    }

    /** Whether the node is about to leave service, and so must not be chosen as a peer. */
    static boolean isLeaving(NodeState state) {
        return state instanceof Gating g
                && (g.purpose() == GatePurpose.TAKE_OUT
                        || g.purpose() == GatePurpose.LEAVE
                        || g.purpose() == GatePurpose.STOP);
    }

    /**
     * Applies a failure to the parallel lanes. A node that was about to leave service stays in. Once a rollback has started, a lane that
     * has changed nothing ends, and a node that is only drained rolls back too. A node that has left or stopped rolls back if all nodes
     * must; otherwise it continues until it serves.
     */
    static RolloutState afterFailure(RolloutState state, Instant now) {
        boolean held = state.status() instanceof RolloutStatus.Held;
        if (!several(state) || (!held && state.rollbacks().isEmpty())) {
            return state;
        }
        RolloutState s = state;
        for (String node : state.batchNodes()
                .filter(n -> !state.rollbacks().containsKey(n))
                .toList()) {
            if (s.node(node) instanceof Gating g && isLeaving(g) && !isGone(s, node)) {
                s = s.with(node, g.stay());
            }
            if (!held && s.node(node) instanceof Ready r) {
                s = besideRollback(s, node, r, now);
            }
        }
        return s;
    }

    private static RolloutState besideRollback(RolloutState s, String node, Ready r, Instant now) {
        if (!s.changed(node)) {
            int last = s.lane(node).size() - 1;
            boolean owesAfterTurn = s.begun(node, Phase.BEFORE_TURN)
                    && !s.begun(node, Phase.AFTER_TURN)
                    && s.lane(node).get(last).phase() == Phase.AFTER_TURN;
            return s.with(node, owesAfterTurn ? new Ready(last) : r.laneDone());
        }
        boolean all = s.rollbacks().values().stream().anyMatch(NodeRollback::all);
        boolean over = !out(s, node);
        if (over
                || (isGone(s, node) && !all)
                || NodeRollbackSteps.obstacle(s, node).isPresent()) {
            return s;
        }
        NodeRollback first = s.rollbacks().values().iterator().next();
        NodeRollback turnback = new NodeRollback(first.by(), now, first.why(), all, NodeRollbackSteps.steps(s, node));
        return s.turned(node, turnback).with(s.facts().rollbackStarted(node)).with(node, r.turnBack());
    }

    /** Whether the current batch runs several turns in parallel. Batches before and after the turns take no node out of service. */
    private static boolean several(RolloutState s) {
        return s.hop().mode() == Mode.SOFT
                && s.currentBatch()
                        .filter(b -> b.lanes().size() > 1)
                        .filter(b -> b.lanes().get(0).steps().stream().anyMatch(p -> GOES_OUT.contains(p.phase())))
                        .isPresent();
    }

    private static boolean out(RolloutState s, String node) {
        return s.facts().outOfService().contains(node);
    }

    /** Whether the node is out of service and has started to leave or stop, so that it cannot serve without further steps. */
    private static boolean isGone(RolloutState s, String node) {
        int first = s.hop().firstBatch();
        return out(s, node) && GONE.stream().anyMatch(p -> s.attempts(node, p) > s.attemptsBefore(first, node, p));
    }

    private static boolean changesMembers(NodeState state) {
        return (state instanceof Gating g && g.purpose() != GatePurpose.VERIFY && g.purpose() != GatePurpose.STOP)
                || (state instanceof Working w && MEMBERSHIP.contains(w.phase()));
    }

    /** Whether the node's membership is unknown: a leave or join was attempted without success, and its next step is one again. */
    private static boolean unsure(RolloutState s, String node) {
        return next(s, node).filter(MEMBERSHIP::contains).isPresent()
                && MEMBERSHIP.stream().anyMatch(p -> s.attempts(node, p) > lastDone(s, node, p));
    }

    /** Breaks the tie between two ready nodes whose membership is unknown. */
    private static boolean goesBefore(RolloutState s, String node, String other) {
        return unsure(s, node) && s.node(other) instanceof Ready && node.compareTo(other) < 0;
    }

    private static Optional<Phase> next(RolloutState s, String node) {
        int step = s.node(node).step();
        List<PlannedStep> lane = s.lane(node);
        return step < lane.size() ? Optional.of(lane.get(step).phase()) : Optional.empty();
    }

    private static int lastDone(RolloutState s, String node, Phase phase) {
        return s.historyOf(node).stream()
                .filter(r -> r.phase() == phase && r.gate().isEmpty())
                .filter(r -> r.outcome() == StepReport.Outcome.DONE)
                .mapToInt(StepRecord::attempt)
                .max()
                .orElse(0);
    }

    /** Whether the node is a member again after leaving or stopping, but has not passed its health gate. */
    private static boolean unproven(RolloutState s, String node) {
        return isGone(s, node)
                && !s.facts().verified().contains(node)
                && s.facts().member(node)
                && next(s, node).filter(GONE::contains).isEmpty();
    }

    private static boolean helps(NodeState state, String helper) {
        return state instanceof Working w
                && (w.executor().equals(helper) || w.peer().equals(Optional.of(helper)));
    }
}
