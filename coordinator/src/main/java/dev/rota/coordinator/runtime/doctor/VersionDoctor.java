package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.plan.upgrade.VersionSpread;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reports a cluster that runs more than two versions, which only manual upgrades cause. */
final class VersionDoctor {
    private VersionDoctor() {}

    static Optional<Doctor.Finding> finding(
            Inventory.Cluster cluster, Recipe recipe, Map<String, NodeObservation> view, Collection<Release> releases) {
        SortedMap<String, Version> running = new TreeMap<>();
        view.forEach((node, o) -> o.version().ifPresent(version -> running.put(node, version)));
        return Optional.of(new TreeSet<>(running.values()))
                .filter(versions -> versions.size() > 2)
                .map(versions -> new Doctor.Finding(
                        cluster.name(),
                        "",
                        RefusalCode.MIXED_VERSIONS.name(),
                        "the nodes run " + versions + ", and a cluster may run at most two versions",
                        new VersionSpread(cluster.name(), recipe, running, releases).advice()));
    }
}
