package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The agents' responses to a survey of a plan's cluster.
 *
 * @param modules the modules of a reload, in the format of the plan's basis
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
