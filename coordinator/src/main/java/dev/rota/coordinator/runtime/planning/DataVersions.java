package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.Phase;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Optional;

/**
 * Compares the version that the data reports with what a rollout has done to it.
 *
 * @param expected the cluster's record with the rollout's ended steps
 */
record DataVersions(RolloutState rollout, DataFit fit, ClusterData expected) {
    Optional<GateProblem> contradiction(NodeObservation o) {
        String node = o.node();
        if (!rollout.nodes().containsKey(node)
                || rollout.plan().operation().keepsReleaseAndData()
                || (rollout.begun(node, Phase.LEAVE) && !rollout.facts().serving(node))
                || rollout.monitoring().known(node, HoldCode.DATA_CHANGED)) {
            return Optional.empty();
        }
        return (fit.sharesData() ? expected.shared() : expected.node(node))
                .filter(data -> data.unfinished().isEmpty())
                .map(DataState::version)
                .flatMap(version -> o.survey()
                        .flatMap(Survey::dataVersion)
                        .filter(found -> !version.beginsWith(found) && !explained(found, version))
                        .map(found -> new GateProblem(
                                HoldCode.DATA_CHANGED,
                                "the data of " + node + " reports version " + found + ", but should have " + version,
                                node)));
    }

    /** A product without a migration converts its data at a time of its own, once its new release has started somewhere. */
    private boolean explained(Version found, Version version) {
        if (fit.recipe().phases().containsKey(Phase.MIGRATE)) {
            return false;
        }
        return found.compareTo(version) < 0
                || (rollout.hop().to().beginsWith(found)
                        && rollout.nodes().keySet().stream().anyMatch(n -> rollout.begun(n, Phase.INSTALL)));
    }
}
