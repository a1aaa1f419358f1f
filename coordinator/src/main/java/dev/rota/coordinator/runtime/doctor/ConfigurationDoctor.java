package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.inventory.ConfigurationChanges;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.util.ArrayList;
import java.util.List;

/** Reports configuration files that are not in force, or that contradict the nodes added at run time. */
public record ConfigurationDoctor(ClusterConfig config, CoordinatorMembers members) {

    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        for (String conflict : ConfigurationChanges.conflicts(config.settings(), config.changes())) {
            all.add(finding(members.own(), conflict));
        }
        for (Inventory.Cluster cluster : config.settings().inventory().clusters()) {
            if (config.inventory().cluster(cluster.name()).isEmpty()) {
                all.add(finding(
                        members.own(),
                        "its file has settings for cluster " + cluster.name()
                                + ", which has no nodes, so they have no effect; check the name, or join a node"));
            }
        }
        members.reloadProblems().forEach((name, problem) -> all.add(finding(name, problem)));
        for (Journal.Member other : members.all()) {
            // Clusters that differ in their nodes have their own finding.
            List<String> keys = members.differingSettings(other.name()).stream()
                    .filter(key -> !key.equals("clusters")
                            || members.clustersAgree(other.name()).orElse(true))
                    .toList();
            if (!keys.isEmpty()) {
                all.add(
                        new Finding(
                                "",
                                DiagnosticCode.CONFIGURATION,
                                "the configuration of coordinator " + other.name()
                                        + " differs from that of the leader, " + members.own() + ", in: "
                                        + String.join(", ", keys),
                                "make these settings the same on both, and reload the changed coordinator; otherwise they change with each failover"));
            }
        }
        return all;
    }

    private static Finding finding(String coordinator, String problem) {
        return new Finding(
                "",
                DiagnosticCode.CONFIGURATION,
                "coordinator " + coordinator + ": " + problem,
                "correct the file until 'rota-coordinator check' accepts it, then reload " + coordinator
                        + " (SIGHUP), or restart it if a setting needs that");
    }
}
