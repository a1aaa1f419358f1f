package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.plan.Binding;
import dev.rota.coordinator.legacy.plan.Binding.AtClose;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Plan.PlannedStep;
import dev.rota.coordinator.legacy.state.GatePurpose;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.NodeState.Gating;
import dev.rota.coordinator.legacy.state.NodeState.Ready;
import dev.rota.coordinator.legacy.state.NodeState.Retrying;
import dev.rota.coordinator.legacy.state.NodeState.Stuck;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import dev.rota.coordinator.legacy.state.RolloutStatus.Held;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

final class Closing {
    private static final Set<String> ANSWERED =
            Set.of(Admission.OUTSIDE_WINDOW, Admission.FROZEN, Admission.WINDOW_CLOSED);

    private Closing() {}

    static RolloutState admitted(RolloutState s, Admission a) {
        RolloutState t = s.with(a);
        if (a.code().isEmpty()) {
            return t.closing("");
        }
        boolean closes = !ANSWERED.contains(s.admission().code()) && ANSWERED.contains(a.code());
        return closes && atClose(s) != AtClose.FINISH && !inTurn(s).isEmpty() ? t.closing(a.sentence()) : t;
    }

    static RolloutState noticed(RolloutState s, Instant now) {
        Admission a = s.admission();
        return a.code().isEmpty() && !a.open(now)
                ? admitted(
                        s,
                        Admission.closed(
                                Admission.WINDOW_CLOSED,
                                "no turn may begin since " + a.until().orElse(now),
                                a.next()))
                : s;
    }

    private static AtClose atClose(RolloutState s) {
        return s.hop().mode() == Mode.SOFT
                ? s.plan().policy().binding().map(Binding::atClose).orElse(AtClose.FINISH)
                : AtClose.FINISH;
    }

    private static SortedSet<String> inTurn(RolloutState s) {
        SortedSet<String> nodes = new TreeSet<>(s.facts().outOfService());
        nodes.addAll(Reloading.unproven(s));
        nodes.removeAll(s.facts().verified());
        nodes.removeAll(s.back().keySet());
        return nodes;
    }

    static RolloutState endTurns(RolloutState state, Instant now) {
        if (state.closing().isEmpty()) {
            return state;
        }
        if (state.status() instanceof Held h) {
            return atClose(state) == AtClose.ROLLBACK ? heldGoesBack(state, h, now) : state;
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
            if (WayBackFrom.obstacle(s, node).isEmpty()) {
                s = Failures.turnedBack(
                        s, node, waits(s, node, at.get()), RolloutStatus.RolledBack.BY_POLICY, s.closing(), false, now);
            }
        }
        return s;
    }

    private static RolloutState heldGoesBack(RolloutState state, Held h, Instant now) {
        Map<String, Stuck> stuck = state.stuck();
        boolean stays = stuck.keySet().stream()
                .anyMatch(n -> state.back().containsKey(n)
                        || WayBackFrom.obstacle(state, n).isPresent());
        if (stuck.isEmpty() || stays) {
            return state;
        }
        RolloutState s = state.with(h.goesOn());
        for (Map.Entry<String, Stuck> e : stuck.entrySet()) {
            s = Failures.turnedBack(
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
        String sentence = node + " is still in its turn, and " + next.title() + " comes next: " + s.closing();
        return Failures.hold(
                s.closing(""), new Held(Admission.WINDOW_CLOSED, node, next.phase(), sentence, List.of(), now));
    }

    private static Optional<Ready> betweenSteps(NodeState n) {
        if (n instanceof Retrying r) {
            return Optional.of(r.again());
        } else if (n instanceof Gating g) {
            return g.purpose() == GatePurpose.VERIFY ? Optional.empty() : Optional.of(g.stay());
        }
        return n instanceof Ready r ? Optional.of(r) : Optional.empty();
    }

    static boolean holds(RolloutState s) {
        return s.status() instanceof Held h && h.code().equals(Admission.WINDOW_CLOSED);
    }

    static SortedMap<String, Stuck> waiting(RolloutState s) {
        SortedMap<String, Stuck> all = new TreeMap<>();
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
}
