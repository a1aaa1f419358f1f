package dev.rota.coordinator.service;

import com.google.common.collect.Maps;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.agents.ClusterDrills;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.agents.CopyStatus;
import dev.rota.coordinator.runtime.agents.ReplacedDataReports;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.operator.v1.BackupList;
import dev.rota.wire.operator.v1.ListBackupsRequest;
import dev.rota.wire.operator.v1.NodeBackup;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Lists the backups on the nodes. See {@link OperatorApi} for the contract. */
public final class BackupService {

    private final RequestGate gate;
    private final ClusterConfig config;
    private final CopyMonitor copies;

    BackupService(RequestGate gate, ClusterConfig config, CopyMonitor copies) {
        this.gate = gate;
        this.config = config;
        this.copies = copies;
    }

    /** Asks the agents of a node, a cluster or all clusters. */
    public CompletableFuture<BackupList> list(Identity caller, ListBackupsRequest q) {
        return gate.call(
                caller,
                Role.VIEWER,
                rights -> {
                    if (!q.getSubject().isEmpty()) {
                        rights.nodeOrCluster(q.getSubject());
                    }
                },
                by -> {
                    String subject = q.getSubject();
                    Map<String, String> clusterOf = new LinkedHashMap<>();
                    for (Inventory.Cluster c : gate.rights(caller).clusters()) {
                        for (String node : c.nodeNames()) {
                            if (subject.isEmpty() || subject.equals(c.name()) || subject.equals(node)) {
                                clusterOf.put(node, c.name());
                            }
                        }
                    }
                    if (clusterOf.isEmpty() && !subject.isEmpty()) {
                        throw new Refusal(
                                Refusal.Kind.NOT_FOUND,
                                RefusalCode.NO_NODE,
                                "there is no node or cluster '" + subject + "'");
                    }
                    CompletableFuture<SortedMap<String, dev.rota.wire.agent.v1.BackupList>> lists =
                            CompletableFuture.completedFuture(new TreeMap<>());
                    for (String cluster : Set.copyOf(clusterOf.values())) {
                        List<String> nodes = clusterOf.keySet().stream()
                                .filter(node -> cluster.equals(clusterOf.get(node)))
                                .toList();
                        lists = lists.thenCombine(copies.listChecked(cluster, nodes), (all, more) -> {
                            all.putAll(more);
                            return all;
                        });
                    }
                    return gate.respond(lists, all -> view(clusterOf, all));
                });
    }

    private BackupList view(Map<String, String> clusterOf, SortedMap<String, dev.rota.wire.agent.v1.BackupList> lists) {
        BackupList.Builder all = BackupList.newBuilder();
        Set<String> problems = new LinkedHashSet<>();
        clusterOf.forEach((node, cluster) -> {
            var list = lists.get(node);
            if (list == null) {
                problems.add("the agent of " + node + " did not report its backups");
            } else {
                list.getBackupsList().forEach(b -> all.addBackups(view(cluster, b)));
                list.getCopiesList()
                        .forEach(copy -> all.addCopiesBuilder()
                                .setBackup(view(cluster, copy.getBackup()))
                                .setSnapshot(copy.getSnapshot())
                                .setForeign(copy.getForeign())
                                .setRepository(config.copies(cluster)
                                        .map(CopyPolicy::repository)
                                        .orElse("")));
                if (!list.getRepositoryProblem().isEmpty()) {
                    problems.add(node + " cannot list its copies: " + list.getRepositoryProblem());
                }
                copies.status(cluster, node)
                        .flatMap(CopyStatus::problem)
                        .filter(CopyStatus.Trouble::lost)
                        .ifPresent(trouble -> problems.add(trouble.sentence()));
                list.getProblemsList().forEach(p -> problems.add(node + ": " + p));
            }
        });
        for (String cluster : new LinkedHashSet<>(clusterOf.values())) {
            var own = Maps.filterKeys(lists, node -> cluster.equals(clusterOf.get(node)));
            all.addAllReplaced(ReplacedDataReports.of(cluster, own)).addAllDrills(ClusterDrills.of(cluster, own));
        }
        return all.addAllProblems(problems).build();
    }

    private static NodeBackup view(String cluster, Backup b) {
        return NodeBackup.newBuilder()
                .setCluster(cluster)
                .setNode(b.getNode())
                .setRollout(b.getRollout())
                .setHop(b.getHop())
                .setAt(b.getAt())
                .setVersion(b.getVersion())
                .setPath(b.getPath())
                .setSha256(b.getSha256())
                .setSizeBytes(b.getSizeBytes())
                .setFiles(b.getFiles())
                .setVerified(b.getVerified())
                .setProblem(b.getProblem())
                .build();
    }
}
