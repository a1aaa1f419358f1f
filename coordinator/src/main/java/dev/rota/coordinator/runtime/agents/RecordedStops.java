package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.agent.v1.Observation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Supplies the proof of a stop where the recipe's {@code stop} has no conditions. The proof is then
 * a rollout's own {@code stop} step, as long as no rollout has started the node since.
 */
public final class RecordedStops {
    private RecordedStops() {}

    /** The observation, marked as stopped if the product does not answer and an ended rollout has left it stopped. */
    public static Observation complete(CoordinatorState state, String node, Observation o) {
        if (o.hasNotStopped() || o.getHealthy() || !o.getRunningVersion().isEmpty()) {
            return o;
        }
        // A new rollout takes over the leftovers, and its plan rests on this proof until its first change.
        var takenOver =
                state.rollouts().values().stream().filter(FirstChange::ahead).map(RolloutState::compensations);
        boolean stopped = Stream.concat(state.clusterFacts().leftOver().values().stream(), takenOver)
                .flatMap(List::stream)
                .filter(left -> left.node().equals(node) && left.phase() == Phase.STOP)
                .reduce((older, newer) -> newer)
                .flatMap(left -> state.rollout(left.rollout()))
                .filter(rollout -> rollout.facts().down().contains(node))
                .isPresent();
        return stopped ? o.toBuilder().setNotStopped("").build() : o;
    }
}
