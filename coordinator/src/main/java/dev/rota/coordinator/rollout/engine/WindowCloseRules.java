package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.domain.plan.WindowBinding.AtClose;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.NodeState.Ready;
import dev.rota.coordinator.rollout.state.NodeState.Retrying;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the plan's policy to turns in progress when a window closes or a freeze starts: continue until the node
 * serves, or end the turn after the current step. A later operator answer to a hold overrides it.
 */
public final class WindowCloseRules {
    /** The codes to which the plan's policy applies. During the global pause or a clock problem, turns continue. */
    private static final Set<String> ANSWERED =
            Set.of(CalendarAdmission.OUTSIDE_WINDOW, CalendarAdmission.FROZEN, CalendarAdmission.WINDOW_CLOSED);

    private WindowCloseRules() {}

    /** Applies a new calendar decision. */
    static RolloutState admitted(RolloutState s, CalendarAdmission a) {
        RolloutState t = s.with(a);
        if (a.code().isEmpty()) {
            return t.closing("");
        }
        boolean closes = !ANSWERED.contains(s.admission().code()) && ANSWERED.contains(a.code());
        return closes && atClose(s) != AtClose.FINISH && !inTurn(s).isEmpty() ? t.closing(a.sentence()) : t;
    }

    /** An opening ends on time, even if the leader has not evaluated the calendar since. */
    static RolloutState noticed(RolloutState s, Instant now) {
        CalendarAdmission a = s.admission();
        return a.code().isEmpty() && !a.open(now)
                ? admitted(
                        s,
                        CalendarAdmission.closed(
                                CalendarAdmission.WINDOW_CLOSED,
                                "no turn may start after " + a.until().orElse(now),
                                a.next()))
                : s;
    }

    /** A full stop always continues, because a single node can neither wait nor roll back alone. */
    private static AtClose atClose(RolloutState s) {
        return s.hop().mode() == Mode.SOFT
                ? s.plan().options().binding().map(WindowBinding::atClose).orElse(AtClose.FINISH)
                : AtClose.FINISH;
    }

    /** The nodes that were changed or taken out and have not been verified since. A verified node returns to service. */
    private static SortedSet<String> inTurn(RolloutState s) {
        SortedSet<String> nodes = new TreeSet<>(s.facts().outOfService());
        nodes.addAll(ReloadRules.unproven(s));
        nodes.removeAll(s.facts().verified());
        nodes.removeAll(s.rollbacks().keySet());
        return nodes;
    }

    /** Ends the turns of the nodes that are between steps. */
    static RolloutState endTurns(RolloutState state, Instant now) {
        if (state.closing().isEmpty()) {
            return state;
        }
        if (state.status() instanceof Held h) {
            return atClose(state) == AtClose.ROLLBACK ? rollBackHeld(state, h, now) : state;
        }
        RolloutState s = state;
        for (String node : inTurn(state)) {
            Optional<Ready> at = betweenSteps(s.node(node));
            if (at.isEmpty() || at.get().step() >= s.lane(node).size()) {
                continue;
            }
            if (atClose(s) == AtClose.HOLD) {
                return held(s, node, at.get(), now);
            }
            if (NodeRollbackSteps.obstacle(s, node).isEmpty()) {
                s = FailureHandler.startRollback(
                        s, node, waits(s, node, at.get()), RolloutStatus.RolledBack.BY_POLICY, s.closing(), false, now);
            }
        }
        return s;
    }

    private static RolloutState rollBackHeld(RolloutState state, Held h, Instant now) {
        Map<String, Stuck> stuck = stuck(state);
        boolean stays = stuck.keySet().stream()
                .anyMatch(n -> state.rollbacks().containsKey(n)
                        || UnknownSteps.holding(state, n).isPresent()
                        || NodeRollbackSteps.obstacle(state, n).isPresent());
        if (stuck.isEmpty() || stays) {
            return state;
        }
        RolloutState s = state.with(h.continues());
        for (Map.Entry<String, Stuck> e : stuck.entrySet()) {
            s = FailureHandler.startRollback(
                    s, e.getKey(), e.getValue(), RolloutStatus.RolledBack.BY_POLICY, s.closing(), false, now);
        }
        return s;
    }

    private static RolloutState held(RolloutState state, String node, Ready at, Instant now) {
        RolloutState s = state;
        for (String n : inTurn(state)) {
            Optional<Ready> ready = betweenSteps(s.node(n));
            s = ready.isPresent() ? s.with(n, ready.get()) : s;
        }
        PlannedStep next = s.lane(node).get(at.step());
        String sentence = s.closing() + "; " + node + " is still in its turn (next step: " + next.title() + ")";
        return FailureHandler.hold(
                s.closing(""), new Held(HoldCode.WINDOW_CLOSED, node, next.phase(), sentence, List.of(), now));
    }

    /** The state from which the node would continue; empty if a step or its health gate is in progress. */
    private static Optional<Ready> betweenSteps(NodeState n) {
        if (n instanceof Retrying r) {
            return Optional.of(r.again());
        } else if (n instanceof Gating g) {
            return g.purpose() == GatePurpose.VERIFY ? Optional.empty() : Optional.of(g.stay());
        }
        return n instanceof Ready r ? Optional.of(r) : Optional.empty();
    }

    /** Whether the rollout is held because the window closed. */
    public static boolean holds(RolloutState s) {
        return s.status() instanceof Held h && h.is(HoldCode.WINDOW_CLOSED);
    }

    /** The nodes that wait for an operator. One that a closing window stopped mid-turn counts as if its next step had failed. */
    public static SortedMap<String, Stuck> stuck(RolloutState s) {
        SortedMap<String, Stuck> all = new TreeMap<>();
        s.nodes().forEach((node, n) -> {
            if (n instanceof Stuck stuck) {
                all.put(node, stuck);
            }
        });
        if (holds(s)) {
            for (String node : inTurn(s)) {
                if (s.node(node) instanceof Ready r && r.step() < s.lane(node).size()) {
                    all.put(node, waits(s, node, r));
                }
            }
        }
        return all;
    }

    private static Stuck waits(RolloutState s, String node, Ready r) {
        Phase next = s.lane(node).get(r.step()).phase();
        return new Stuck(r.step(), next, s.attempts(node, next), Optional.empty());
    }

    /** One line for each node that is still in its turn after the close, saying what happens next. */
    public static List<String> explained(RolloutState s) {
        List<String> lines = new ArrayList<>();
        if (!s.closing().isEmpty()) {
            for (String node : inTurn(s)) {
                lines.add(node + " is still in its turn: " + s.closing()
                        + (atClose(s) == AtClose.ROLLBACK
                                ? NodeRollbackSteps.obstacle(s, node)
                                        .map(why -> "; it continues, because rollback is not possible: " + why)
                                        .orElse("; it is rolled back after this step")
                                : "; the rollout is held after this step"));
            }
        }
        return lines;
    }
}
