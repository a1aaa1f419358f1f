package dev.rota.coordinator.service;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.inventory.NodeChanges;
import dev.rota.coordinator.runtime.inventory.TestAccounts;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.inventory.v1.AddNodeRequest;
import dev.rota.wire.inventory.v1.ChangeTestAccountsRequest;
import dev.rota.wire.inventory.v1.InventoryChange;
import dev.rota.wire.inventory.v1.RemoveNodeRequest;
import dev.rota.wire.inventory.v1.ReplaceNodeRequest;
import dev.rota.wire.inventory.v1.TestAccountList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Adds, replaces and removes nodes and their test accounts; admins only. See {@link OperatorApi} for the contract. */
public final class InventoryService {
    private final RequestGate gate;
    private final NodeChanges changes;
    private final ClusterConfig config;
    private final TestAccounts accounts;

    InventoryService(RequestGate gate, NodeChanges changes, ClusterConfig config, TestAccounts accounts) {
        this.config = config;
        this.accounts = accounts;
        this.gate = gate;
        this.changes = changes;
    }

    public CompletableFuture<InventoryChange> add(Identity caller, AddNodeRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            validate(q.getRequestId(), q.getCluster(), q.getNode(), q.getRecipe());
            validate(q.getRequestId(), q.getRole(), q.getHost());
            NodeChanges.Settings given = new NodeChanges.Settings(
                    Optional.of(q.getZone()).filter(zone -> q.hasZone()),
                    Optional.of(q.getRole()).filter(role -> q.hasRole()),
                    Optional.of(q.getHost()).filter(host -> q.hasHost()));
            return respond(changes.add(q.getRequestId(), q.getCluster(), q.getNode(), given, q.getRecipe(), by));
        });
    }

    public CompletableFuture<InventoryChange> replace(Identity caller, ReplaceNodeRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            validate(q.getRequestId(), q.getNode(), q.getNewName());
            String name = q.getNewName().isEmpty() ? q.getNode() : q.getNewName();
            Optional<String> zone = q.hasZone() ? Optional.of(q.getZone()) : Optional.empty();
            return respond(changes.replace(q.getRequestId(), q.getNode(), name, zone, by));
        });
    }

    public CompletableFuture<InventoryChange> remove(Identity caller, RemoveNodeRequest q) {
        return gate.call(caller, Role.ADMIN, by -> {
            validate(q.getRequestId(), q.getNode());
            // Only a connected agent can remove the account, and a node that stays must keep it.
            gate.requireLeader();
            Optional<Inventory.Cluster> cluster = config.inventory().clusterOf(q.getNode());
            CompletableFuture<Optional<String>> account = cluster.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : changes.checkRemoval(q.getNode())
                            .thenCompose(allowed -> accounts.removeWith(cluster.get(), q.getNode()));
            return respond(account.thenCompose(hint -> changes.remove(q.getRequestId(), q.getNode(), hint, by)));
        });
    }

    public CompletableFuture<TestAccountList> changeTestAccounts(Identity caller, ChangeTestAccountsRequest q) {
        return gate.call(caller, Role.ADMIN, rights -> rights.cluster(q.getCluster()), by -> {
            Requests.text("a name", q.getCluster(), Requests.MAX_TEXT);
            gate.requireLeader();
            return gate.respond(accounts.change(config.cluster(q.getCluster()), q.getRemove()), outcomes -> {
                var all = TestAccountList.newBuilder().setCluster(q.getCluster());
                outcomes.forEach(o -> all.addNodesBuilder()
                        .setNode(o.node())
                        .setAccount(o.account())
                        .setError(o.error()));
                return all.build();
            });
        });
    }

    private static void validate(String requestId, String... names) throws Refusal {
        Requests.requestId(requestId);
        for (String name : names) {
            Requests.text("a name", name, Requests.MAX_TEXT);
        }
    }

    private CompletableFuture<InventoryChange> respond(CompletableFuture<NodeChanges.Result> result) {
        return gate.respond(
                result,
                done -> InventoryChange.newBuilder()
                        .setCluster(done.cluster())
                        .addAllNodes(done.nodes())
                        .addAllHints(done.hints())
                        .build());
    }
}
