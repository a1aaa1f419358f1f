package dev.rota.coordinator.service;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.rights.ResponseFilter;
import dev.rota.coordinator.service.view.ExplanationViews;
import dev.rota.coordinator.service.view.StatusViews;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Shows and explains the state of clusters and nodes. See {@link OperatorApi} for the contract. */
public record StatusService(
        RequestGate gate,
        RecoveryService recovery,
        ClusterConfig config,
        StatusViews views,
        ExplanationViews explanations) {

    /** Summarizes all clusters; marked as possibly stale without a leader. */
    public CompletableFuture<Status> getStatus(Identity caller, GetStatusRequest q) {
        return gate.readEvenIfStale(
                        caller,
                        Requirement.NONE,
                        confirmed -> new ResponseFilter(gate.rights(caller)).status(views.status(confirmed)))
                .thenCompose(recovery::advised);
    }

    /** Lists the nodes of one cluster or of all. */
    public CompletableFuture<NodeList> listNodes(Identity caller, ListNodesRequest q) {
        return gate.read(caller, rights -> rights.clusterIfNamed(q.getCluster()), () -> {
            List<Inventory.Cluster> clusters =
                    q.getCluster().isEmpty() ? gate.rights(caller).clusters() : List.of(config.cluster(q.getCluster()));
            return views.nodes(clusters);
        });
    }

    /** Explains the state of a node, cluster, plan, rollout or run. */
    public CompletableFuture<Explanation> explain(Identity caller, ExplainRequest q) {
        return explain(caller, q, false);
    }

    /** The same for a page that refreshes itself. It has the remedies once they are known. */
    public CompletableFuture<Explanation> explainAtOnce(Identity caller, ExplainRequest q) {
        return explain(caller, q, true);
    }

    private CompletableFuture<Explanation> explain(Identity caller, ExplainRequest q, boolean polled) {
        return gate.read(caller, rights -> rights.subject(q.getSubject()), () -> explanations.of(q.getSubject()))
                .thenCompose(why -> recovery.advised(why, explanations.subject(why), polled));
    }
}
