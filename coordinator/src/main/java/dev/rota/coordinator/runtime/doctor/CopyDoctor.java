package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reports copies of backups that have failed or are old: as a problem if the cluster requires them, and otherwise as a warning. */
public final class CopyDoctor {
    private final ClusterConfig config;
    private final CopyMonitor copies;

    public CopyDoctor(ClusterConfig config, CopyMonitor copies) {
        this.config = config;
        this.copies = copies;
    }

    /** Has the nodes read the repository now. */
    public CompletableFuture<ServiceDoctor.Result> examine(Inventory.Cluster cluster) {
        Optional<CopyPolicy> policy = config.copies(cluster.name())
                .filter(any -> config.recipes()
                        .find(cluster.recipe())
                        .filter(recipe -> recipe.phases().containsKey(Phase.BACKUP))
                        .isPresent());
        if (policy.isEmpty()) {
            return CompletableFuture.completedFuture(new ServiceDoctor.Result(List.of(), List.of(), Optional.empty()));
        }
        String advice = "once the repository can be used, 'rota backup " + cluster.name()
                + "' makes a new backup and copies it";
        return copies.list(cluster.name(), cluster.nodeNames()).thenApply(lists -> {
            List<Doctor.Finding> findings = cluster.nodeNames().stream()
                    .flatMap(node -> copies
                            .status(cluster.name(), node)
                            .flatMap(CopyMonitor.Status::problem)
                            .map(problem -> new Doctor.Finding(
                                    cluster.name(), node, DiagnosticCode.COPY_MISSING.name(), problem, advice))
                            .stream())
                    .toList();
            return policy.get().required()
                    ? new ServiceDoctor.Result(findings, List.of(), Optional.empty())
                    : new ServiceDoctor.Result(
                            List.of(),
                            findings.stream()
                                    .map(finding -> finding.sentence() + "; " + advice)
                                    .toList(),
                            Optional.empty());
        });
    }
}
