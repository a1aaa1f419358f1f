package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.StepReport;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import dev.rota.coordinator.legacy.state.GatePurpose;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.NodeState.Gating;
import dev.rota.coordinator.legacy.state.NodeState.Ready;
import dev.rota.coordinator.legacy.state.NodeState.Working;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import dev.rota.coordinator.legacy.state.StepRecord;
import dev.rota.coordinator.legacy.state.Turnback;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

final class SideBySide {
    private static final Set<Phase> GOES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);
    private static final Set<Phase> GONE = EnumSet.of(Phase.LEAVE, Phase.STOP);
    private static final Set<Phase> MEMBERSHIP = EnumSet.of(Phase.LEAVE, Phase.JOIN);

    private SideBySide() {}

    static boolean mayStart(RolloutState s, String node, Ready ready) {
        if (s.status() instanceof RolloutStatus.Held h) {
            boolean all = h.code().equals("SAFETY_RULE") || Closing.holds(s);
            return !all
                    && several(s)
                    && isGone(s, node)
                    && blocker(s, node, ready).isEmpty();
        }
        return blocker(s, node, ready).isEmpty();
    }

    static Optional<String> blocker(RolloutState s, String node, Ready ready) {
        List<PlannedStep> lane = s.lane(node);
        if (!several(s) || ready.step() >= lane.size()) {
            return Optional.empty();
        }
        PlannedStep step = lane.get(ready.step());
        boolean goesOut = GOES_OUT.contains(step.phase()) && !out(s, node);
        if (!goesOut && !MEMBERSHIP.contains(step.phase())) {
            return Optional.empty();
        }
        boolean onward = !step.back() && (goesOut || step.phase() == Phase.LEAVE);
        return s.nodes().keySet().stream()
                .filter(n -> !n.equals(node))
                .filter(n -> changesMembers(s.node(n))
                        || (unsure(s, n) && !goesBefore(s, node, n))
                        || (onward && unproven(s, n))
                        || (goesOut && helps(s.node(n), node)))
                .findFirst();
    }

    static SortedSet<String> elsewhere(RolloutState s, String node) {
        SortedSet<String> out = new TreeSet<>();
        if (s.hop().mode() == Mode.SOFT) {
            out.addAll(s.facts().outOfService());
            out.remove(node);
        }
        return out;
    }

    static boolean isLeaving(NodeState state) {
        return state instanceof Gating g && (g.purpose() == GatePurpose.TAKE_OUT || g.purpose() == GatePurpose.LEAVE);
    }

    static RolloutState afterFailure(RolloutState state, Instant now) {
        boolean held = state.status() instanceof RolloutStatus.Held;
        if (!several(state) || (!held && state.back().isEmpty())) {
            return state;
        }
        RolloutState s = state;
        for (String node :
                lanes(state).filter(n -> !state.back().containsKey(n)).toList()) {
            if (s.node(node) instanceof Gating g && isLeaving(g) && !isGone(s, node)) {
                s = s.with(node, g.stay());
            }
            if (!held && s.node(node) instanceof Ready r) {
                s = besideWayBack(s, node, r, now);
            }
        }
        return s;
    }

    private static RolloutState besideWayBack(RolloutState s, String node, Ready r, Instant now) {
        if (!WayBackFrom.tookEffect(s, node)) {
            return s.with(node, r.laneDone());
        }
        boolean all = s.back().values().stream().anyMatch(Turnback::all);
        boolean over = !out(s, node);
        if (over || (isGone(s, node) && !all) || WayBackFrom.obstacle(s, node).isPresent()) {
            return s;
        }
        Turnback first = s.back().values().iterator().next();
        Turnback turnback = new Turnback(first.by(), now, first.why(), all, WayBackFrom.steps(s, node));
        return s.turned(node, turnback).with(s.facts().turnedBack(node)).with(node, r.turnBack());
    }

    private static boolean several(RolloutState s) {
        return s.hop().mode() == Mode.SOFT
                && s.currentBatch()
                        .filter(b -> b.lanes().size() > 1)
                        .filter(b -> b.lanes().get(0).steps().stream().anyMatch(p -> GOES_OUT.contains(p.phase())))
                        .isPresent();
    }

    private static Stream<String> lanes(RolloutState s) {
        return s.currentBatch().stream().flatMap(b -> b.lanes().stream()).map(Plan.Lane::node);
    }

    private static boolean out(RolloutState s, String node) {
        return s.facts().outOfService().contains(node);
    }

    private static boolean isGone(RolloutState s, String node) {
        int first = s.hop().firstBatch();
        return out(s, node) && GONE.stream().anyMatch(p -> s.attempts(node, p) > s.attemptsBefore(first, node, p));
    }

    private static boolean changesMembers(NodeState state) {
        return (state instanceof Gating g && g.purpose() != GatePurpose.VERIFY)
                || (state instanceof Working w && MEMBERSHIP.contains(w.phase()));
    }

    private static boolean unsure(RolloutState s, String node) {
        return next(s, node).filter(MEMBERSHIP::contains).isPresent()
                && MEMBERSHIP.stream().anyMatch(p -> s.attempts(node, p) > lastDone(s, node, p));
    }

    private static boolean goesBefore(RolloutState s, String node, String other) {
        return unsure(s, node) && s.node(other) instanceof Ready && node.compareTo(other) < 0;
    }

    private static Optional<Phase> next(RolloutState s, String node) {
        int step = s.node(node).step();
        List<PlannedStep> lane = s.lane(node);
        return step < lane.size() ? Optional.of(lane.get(step).phase()) : Optional.empty();
    }

    private static int lastDone(RolloutState s, String node, Phase phase) {
        return s.history().stream()
                .filter(r ->
                        r.node().equals(node) && r.phase() == phase && r.gate().isEmpty())
                .filter(r -> r.outcome() == StepReport.Outcome.DONE)
                .mapToInt(StepRecord::attempt)
                .max()
                .orElse(0);
    }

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
