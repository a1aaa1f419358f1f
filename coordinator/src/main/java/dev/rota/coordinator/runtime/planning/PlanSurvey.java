package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What the agents answered when they were asked about a plan's cluster.
 *
 * @param modules of a reload, as the plan's basis has them
 */
record PlanSurvey(ClusterObserver.Report report, SortedMap<String, String> modules) {
    /** Names a process for which an installation of the rollout would have to wait. */
    Optional<String> packageLock(RolloutState r) {
        return report.nodes().values().stream()
                .filter(o -> !r.passedOver(o.node()))
                .flatMap(
                        o -> o
                                .stopObjection()
                                .filter(why -> !why.isEmpty())
                                .map(why -> "on node " + o.node() + ", " + why)
                                .stream())
                .findFirst();
    }
}
