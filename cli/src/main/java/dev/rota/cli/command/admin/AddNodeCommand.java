package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.InventoryChangeView;
import dev.rota.wire.inventory.v1.AddNodeRequest;
import dev.rota.wire.inventory.v1.InventoryChange;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.OperatorGrpc;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota nodes add}: adds a node to a cluster. */
@Command(
        name = "add",
        header = "Add a node to a cluster.",
        description = "Add a node on all coordinators, so that its agent may connect. With --recipe, a missing cluster"
                + " is created. For a node that is already in the cluster, the options change its settings. Refused during a"
                + " rollout of the cluster. Requires the admin role.",
        footer = {"  rota nodes add chat n4 --zone b", "  rota nodes add queue q1 --recipe rabbitmq"})
public final class AddNodeCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster to add it to.")
    String cluster = "";

    @Parameters(index = "1", paramLabel = "NODE", description = "The node's name, as in its agent's certificate.")
    String node = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The node's failure domain; \"\" removes it. Default: none.")
    @Nullable String zone;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "The node's role in its recipe; \"\" removes it. Default: the one that its agent finds.")
    @Nullable String role;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "Another node on the same host, or a name for that host; \"\" removes it.")
    @Nullable String host;

    @Option(names = "--recipe", paramLabel = "RECIPE", description = "The recipe of a new cluster.")
    String recipe = "";

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    protected ExitCode run(OperatorClient client) {
        AddNodeRequest.Builder request = AddNodeRequest.newBuilder()
                .setRequestId(context().requestId())
                .setCluster(cluster)
                .setNode(node)
                .setRecipe(recipe);
        if (zone != null) {
            request.setZone(zone);
        }
        Optional.ofNullable(role).ifPresent(request::setRole);
        Optional.ofNullable(host).ifPresent(request::setHost);
        return ifNeeded.unlessFound(
                context(),
                () -> existing(client),
                node + " is in cluster " + cluster,
                () -> context()
                        .show(
                                client.call(NodeInventoryGrpc.getAddNodeMethod(), request.build()),
                                InventoryChangeView::text));
    }

    /** The cluster, if it has the node with the given settings. */
    private Optional<InventoryChange> existing(OperatorClient client) {
        List<Node> all = client.call(OperatorGrpc.getListNodesMethod(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
        List<Node> members =
                all.stream().filter(n -> n.getCluster().equals(cluster)).toList();
        String hostName = all.stream()
                .filter(n -> n.getName().equals(host) && !n.getHost().isEmpty())
                .map(Node::getHost)
                .findFirst()
                .orElse(host == null ? "" : host);
        boolean holds = members.stream()
                        .anyMatch(n -> n.getName().equals(node)
                                && (zone == null || zone.equals(n.getZone()))
                                && (role == null || role.equals(n.getRole()))
                                && (host == null || n.getHost().equals(hostName)))
                && (recipe.isEmpty()
                        || client.status().getClustersList().stream()
                                .anyMatch(c -> c.getName().equals(cluster)
                                        && c.getRecipe().equals(recipe)));
        return holds
                ? Optional.of(InventoryChange.newBuilder()
                        .setCluster(cluster)
                        .addAllNodes(members.stream().map(Node::getName).toList())
                        .build())
                : Optional.empty();
    }
}
