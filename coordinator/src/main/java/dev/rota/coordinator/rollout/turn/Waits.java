package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps the timers of steps and gates in elapsed time, and decides which waits an abort ends. */
public final class Waits {
    /** A wait of this length is no longer ordinary: its cause is shown, and an abort ends it. */
    public static final Duration LONG = Duration.ofSeconds(30);

    /** The part of a step's deadline that follows its own time limit. */
    public static final Duration ANSWER_GRACE = Duration.ofSeconds(30);

    /** The evidence of a hold whose wait was ended by an abort. */
    public static final String ENDED = "code: " + StepCode.ABORTED;

    private Waits() {}

    /** When a step began, by the clock as it is now. */
    public static Instant begun(RolloutState s, String node, NodeState.Working w) {
        return step(s, node, w.step())
                .map(step -> w.deadline().minus(step.within()).minus(ANSWER_GRACE))
                .orElse(w.since());
    }

    /** Moves the timers along with a clock that was set by that much. */
    public static RolloutState shifted(RolloutState s, Duration by) {
        SortedMap<String, NodeState> nodes = new TreeMap<>(s.nodes());
        nodes.replaceAll((node, state) -> state.shifted(by));
        return s.withNodes(nodes);
    }

    /** The latest time at which one of the timers is known to have been set. */
    public static Optional<Instant> lastSet(RolloutState s) {
        return s.nodes().entrySet().stream()
                .flatMap(e -> lastSet(s, e.getKey(), e.getValue()).stream())
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> lastSet(RolloutState s, String node, NodeState state) {
        if (state instanceof NodeState.Working w) {
            return Optional.of(begun(s, node, w));
        } else if (state instanceof NodeState.Retrying r) {
            return Optional.of(r.until().minus(FailurePolicy.MAX_PAUSE));
        }
        return state instanceof NodeState.Gating g ? Optional.of(g.lastChange()) : Optional.empty();
    }

    /** Whether an abort is pending and the node's step is a copy or has had twice its estimate. A wait in {@code install} may be for a reboot. */
    public static boolean endsStep(RolloutState s, StepKey key, Instant now) {
        boolean isWorkOfTheAbort = s.rollbacks().containsKey(key.node()) && OldRelease.returning(s);
        if (abort(s).isEmpty() || isWorkOfTheAbort) {
            return false;
        }
        if (!(s.nodes().get(key.node()) instanceof NodeState.Working w)
                || w.phase() != key.phase()
                || w.phase().transfers()) {
            return true;
        }
        Duration usual = step(s, key.node(), w.step())
                .flatMap(Plan.PlannedStep::estimate)
                .orElse(Duration.ZERO);
        return w.phase() != Phase.INSTALL
                && !now.isBefore(begun(s, key.node(), w).plus(usual.multipliedBy(2)));
    }

    public static boolean endsGate(RolloutState s, Instant failingSince, Instant now) {
        return abort(s).isPresent() && !OldRelease.returning(s) && !now.isBefore(failingSince.plus(LONG));
    }

    private static Optional<Plan.PlannedStep> step(RolloutState s, String node, int index) {
        return s.lane(node).stream().skip(index).findFirst();
    }

    /** The abort that has ended a wait, once no parallel node is still returning to service. Its hold needs no operator. */
    public static Optional<RolloutStatus.Stopping> dueAbort(RolloutState s) {
        return abort(s).filter(asked -> s.status() instanceof RolloutStatus.Held h
                && h.evidence().contains(ENDED)
                && s.nodes().values().stream()
                        .noneMatch(n -> n instanceof NodeState.Working || n instanceof NodeState.Gating));
    }

    private static Optional<RolloutStatus.Stopping> abort(RolloutState s) {
        return s.status().asked().filter(RolloutStatus.Stopping::abort);
    }
}
