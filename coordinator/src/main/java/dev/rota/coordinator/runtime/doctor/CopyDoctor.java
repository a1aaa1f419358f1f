package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.DrillOutcome;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.agents.ClusterDrills;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.agents.CopyStatus;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.wire.agent.v1.BackupList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reports lost copies and failed drills. Copies that have failed or are old are a problem only if the cluster requires them. */
public final class CopyDoctor {
    private final ClusterConfig config;
    private final CopyMonitor copies;

    public CopyDoctor(ClusterConfig config, CopyMonitor copies) {
        this.config = config;
        this.copies = copies;
    }

    /** A warning about the copy of the coordinator's own backup. */
    public Optional<String> coordinator() {
        return copies.coordinatorProblem();
    }

    /** Has the nodes read and check the repository now. */
    public CompletableFuture<ServiceDoctor.Result> examine(Inventory.Cluster cluster) {
        boolean backsUp = config.recipes()
                .find(cluster.recipe())
                .filter(recipe -> recipe.phases().containsKey(Phase.BACKUP))
                .isPresent();
        return copies.listChecked(cluster.name(), backsUp ? cluster.nodeNames() : List.of())
                .thenApply(lists -> result(cluster.name(), lists));
    }

    private ServiceDoctor.Result result(String cluster, Map<String, BackupList> lists) {
        boolean required = config.copies(cluster).filter(CopyPolicy::required).isPresent();
        String backUp = "'rota backup " + cluster + "' makes a new backup and copies it";
        Set<Doctor.Finding> findings = new LinkedHashSet<>();
        List<String> warnings = new ArrayList<>();
        for (String node : lists.keySet()) {
            copies.status(cluster, node).flatMap(CopyStatus::problem).ifPresent(trouble -> {
                String code = trouble.code().name();
                if (trouble.code() == DiagnosticCode.COPY_DAMAGED) {
                    String repair =
                            "run 'restic check --read-data' and repair the repository as it says, or name a new one; then ";
                    findings.add(new Doctor.Finding(cluster, "", code, trouble.sentence(), repair + backUp));
                } else if (required || trouble.lost()) {
                    findings.add(new Doctor.Finding(
                            cluster, node, code, trouble.sentence(), "once the repository can be used, " + backUp));
                } else {
                    warnings.add(trouble.sentence() + "; once the repository can be used, " + backUp);
                }
            });
        }
        ClusterDrills.of(cluster, lists).stream()
                .limit(1)
                .filter(drill -> drill.getOutcome().equals(DrillOutcome.FAILED.label()))
                .forEach(drill -> findings.add(new Doctor.Finding(
                        cluster,
                        drill.getNode(),
                        StepCode.DRILL_FAILED.name(),
                        "backup " + drill.getBackup() + " has failed its drill: " + drill.getSentence(),
                        "correct the cause, then run 'rota backup " + cluster + "' and 'rota backup " + cluster
                                + " --verify'")));
        return new ServiceDoctor.Result(List.copyOf(findings), warnings, Optional.empty());
    }
}
