package dev.rota.coordinator.runtime.doctor;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.inventory.ConfigurationChanges;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports configuration files that are not in force, or that contradict the nodes added at run time. */
public final class ConfigurationDoctor {
    private final ClusterConfig config;
    private final CoordinatorMembers members;

    public ConfigurationDoctor(ClusterConfig config, CoordinatorMembers members) {
        this.config = config;
        this.members = members;
    }

    List<Doctor.Finding> findings() {
        List<Doctor.Finding> all = new ArrayList<>();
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
        return all;
    }

    private static Doctor.Finding finding(String coordinator, String problem) {
        return new Doctor.Finding(
                "",
                "",
                "",
                DiagnosticCode.CONFIGURATION.name(),
                "coordinator " + coordinator + ": " + problem,
                Optional.empty(),
                "",
                false,
                "correct the file until 'rota-coordinator check' accepts it, then reload " + coordinator
                        + " (SIGHUP), or restart it if a setting needs that");
    }
}
