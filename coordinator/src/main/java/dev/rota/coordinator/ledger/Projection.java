package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes the state that a command would leave, by running the state machine on a copy. */
public final class Projection {
    private static final StepReport DONE =
            new StepReport(StepReport.Outcome.DONE, "", "", "", "", 0, 0, 0, new TreeMap<>());

    private Projection() {}

    /** The state once the cluster's rollout is aborted and its undo steps have succeeded. Other steps in progress count as unknown. */
    public static CoordinatorState aborted(CoordinatorState state, String cluster, Instant now) {
        CoordinatorState s = next(state, cluster, new Event.Controlled(Event.Control.ABORT, "", now));
        for (Optional<StepKey> undo = undo(s, cluster); undo.isPresent(); ) {
            StepKey step = undo.get();
            s = next(s, cluster, new Event.StepReported(step, DONE, now));
            undo = undo(s, cluster).filter(following -> !following.equals(step));
        }
        return next(s, cluster, new Event.Controlled(Event.Control.ABORT, "", "projected", now));
    }

    /** The state without a rollout that has been rolled back completely, which is how the planners count it. */
    public static CoordinatorState undone(CoordinatorState s, String rollout) {
        SortedMap<String, RolloutState> rest = new TreeMap<>(s.rollouts());
        rest.values()
                .removeIf(r -> r.id().equals(rollout) || r.plan().rollbackOf().equals(Optional.of(rollout)));
        return s.withRollouts(
                rest, s.rolloutOrder().stream().filter(rest::containsKey).toList());
    }

    private static Optional<StepKey> undo(CoordinatorState s, String cluster) {
        return s.active(cluster)
                .filter(r -> r.currentBatch().filter(Plan.Batch::undoes).isPresent())
                .flatMap(r -> r.nodes().entrySet().stream()
                        .flatMap(e -> e.getValue() instanceof NodeState.Working w
                                ? Stream.of(new StepKey(r.id(), e.getKey(), w.phase(), w.attempt()))
                                : Stream.empty())
                        .findFirst());
    }

    private static CoordinatorState next(CoordinatorState s, String cluster, Event event) {
        return s.active(cluster)
                .map(r -> CoordinatorStateMachine.apply(s, new Entry.RolloutChanged("", r.id(), r.revision(), event))
                                instanceof CoordinatorStateMachine.Outcome.Accepted a
                        ? a.state()
                        : s)
                .orElse(s);
    }
}
