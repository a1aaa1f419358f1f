package dev.rota.coordinator.runtime.doctor;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.agents.CopyStatus;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.BackupList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Reports failed backups and drills, and lost copies. Copies that have failed or are old are a problem only if the cluster requires them. */
public record CopyDoctor(StateReader state, ClusterConfig config, CopyMonitor copies) {
    /** A warning about the copy of the coordinator's own backup. */
    public Optional<String> coordinator() {
        return copies.coordinatorProblem();
    }

    /** Has the nodes read and check the repository now, and returns the warnings. */
    public CompletableFuture<List<String>> refresh(Inventory.Cluster cluster) {
        boolean backsUp = config.recipes()
                .find(cluster.recipe())
                .filter(recipe -> recipe.phases().containsKey(Phase.BACKUP))
                .isPresent();
        return copies.listChecked(cluster.name(), backsUp ? cluster.nodeNames() : List.of())
                .thenApply(lists -> known(cluster).warnings());
    }

    /** From what the nodes have last listed. */
    public ServiceDoctor.Result known(Inventory.Cluster c) {
        String cluster = c.name();
        Map<String, BackupList> lists = copies.known(c.nodeNames());
        boolean required = config.copies(cluster).filter(CopyPolicy::required).isPresent();
        String backUp = "'rota backup " + cluster + "' makes a new backup and copies it";
        Set<Finding> findings = new LinkedHashSet<>();
        List<String> warnings = new ArrayList<>();
        for (String node : lists.keySet()) {
            copies.status(cluster, node).flatMap(CopyStatus::problem).ifPresent(trouble -> {
                String code = trouble.code().name();
                if (trouble.code() == DiagnosticCode.COPY_DAMAGED) {
                    String repair =
                            "run 'restic check --read-data' and repair the repository as it says, or name a new one; then ";
                    findings.add(new Finding(cluster, code, trouble.sentence(), repair + backUp));
                } else if (required || trouble.lost()) {
                    findings.add(
                            new Finding(cluster, code, trouble.sentence(), "once the repository can be used, " + backUp)
                                    .withNode(node));
                } else {
                    warnings.add(trouble.sentence() + "; once the repository can be used, " + backUp);
                }
            });
        }
        failed(
                        cluster,
                        false,
                        DiagnosticCode.BACKUP_FAILED,
                        "correct the cause, then run 'rota backup " + cluster + "'")
                .ifPresent(findings::add);
        failed(
                        cluster,
                        true,
                        StepCode.DRILL_FAILED,
                        "correct the cause, then run 'rota backup " + cluster + "' and 'rota backup " + cluster
                                + " --verify'")
                .ifPresent(findings::add);
        return new ServiceDoctor.Result(List.copyOf(findings), warnings);
    }

    /** The latest backup or drill, if it has failed. An upgrade's backup makes up for a failed one. */
    private Optional<Finding> failed(String cluster, boolean drill, Enum<?> code, String advice) {
        return Lists.reverse(state.get().inOrder()).stream()
                .filter(r ->
                        r.plan().cluster().equals(cluster) && r.plan().options().verify() == drill)
                .filter(r -> isFailedBackup(r)
                        || (r.status() instanceof RolloutStatus.Succeeded
                                && (drill || !r.plan().nodesWith(Phase.BACKUP).isEmpty())))
                .findFirst()
                .filter(CopyDoctor::isFailedBackup)
                .map(r -> new Finding(
                                cluster,
                                code,
                                RolloutDescriptions.does(r.plan()) + " has failed"
                                        + r.rollbacks().values().stream()
                                                .findFirst()
                                                .map(back -> ": " + back.why())
                                                .orElse(""),
                                advice)
                        .withSince(r.status().endedAt())
                        .withRollout(r.id()));
    }

    private static boolean isFailedBackup(RolloutState r) {
        return r.plan().operation() instanceof Operation.Backup && r.status() instanceof RolloutStatus.RolledBack;
    }
}
