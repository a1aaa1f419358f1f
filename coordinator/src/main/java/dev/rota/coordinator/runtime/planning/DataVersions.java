package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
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
        Optional<DataState> store = fit.sharesData() ? expected.shared() : expected.node(node);
        if (fit.migrates() && o.survey().flatMap(Survey::dataVersion).isEmpty()) {
            return Optional.ofNullable(expected.sightings().get(node))
                    .filter(release -> !o.version().equals(Optional.of(release))
                            && store.filter(s -> s.version().equals(release)).isEmpty())
                    .map(release -> new GateProblem(
                            HoldCode.DATA_CHANGED,
                            node + " ran " + release + " while the rollout waited, which may have changed the data",
                            node));
        }
        return store.filter(data -> data.unfinished().isEmpty())
                .map(DataState::version)
                .flatMap(version -> o.survey()
                        .flatMap(Survey::dataVersion)
                        .filter(found -> !version.beginsWith(found) && !explained(node, found, version))
                        .map(found -> new GateProblem(
                                HoldCode.DATA_CHANGED,
                                "the data of " + node + " reports version " + found + ", but should have " + version,
                                node)));
    }

    private boolean explained(String node, Version found, Version version) {
        if (fit.recipe().phases().containsKey(Phase.MIGRATE)) {
            // Where every node migrates, the query may read its own data. The migration of a downgrade may keep the
            // format.
            return (!fit.migratesOnce()
                            && expected.node(node)
                                    .filter(own -> own.version().beginsWith(found))
                                    .isPresent())
                    || (rollout.hop().downgrade()
                            && rollout.hop().rollbackOf().isEmpty()
                            && found.compareTo(version) > 0);
        }
        // Other products convert their data at a time of their own, once the new release is installed somewhere.

        return found.compareTo(version) < 0
                || (rollout.hop().to().beginsWith(found)
                        && rollout.nodes().keySet().stream().anyMatch(n -> rollout.begun(n, Phase.INSTALL)));
    }
}
