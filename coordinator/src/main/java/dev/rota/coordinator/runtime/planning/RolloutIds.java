package dev.rota.coordinator.runtime.planning;

import com.google.common.collect.Streams;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.wire.agent.v1.StepHistory;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Issues rollout ids. An id names job and backup directories on the agents, so it must never be issued twice. */
final class RolloutIds {
    private RolloutIds() {}

    /**
     * {@code CLUSTER-N}, where N exceeds every number in the journal and every number the cluster's agents have reported. The newest
     * rollout is never evicted, and the agents cover what a restore has lost. Should an agent that has not reported know the id,
     * execution tokens still keep the steps apart.
     */
    static String next(CoordinatorState state, String cluster, Function<String, LiveNode> nodes) {
        LongStream retained = state.rollouts().keySet().stream().mapToLong(RolloutNumbers::of);
        LongStream reported = state.inventory().clusters().stream()
                .filter(c -> c.name().equals(cluster) || cluster.equals(Operation.SelfUpgrade.CLUSTER))
                .flatMap(c -> c.nodeNames().stream())
                .flatMap(node -> nodes.apply(node).history().stream())
                .mapToLong(StepHistory::getHighestRollout);
        // An agent may have lost its jobs since it reported them.
        LongStream recorded = state.clusterFacts().data().values().stream().mapToLong(ClusterData::highestRollout);
        return cluster + "-"
                + (Streams.concat(retained, reported, recorded).max().orElse(0) + 1);
    }
}
