package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.InventoryChangeView;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.inventory.v1.ReplaceNodeRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota nodes replace}: gives the place of a node to a new machine. */
@Command(
        name = "replace",
        header = "Give the place of a node to a new machine.",
        description = "Forget a node's recorded state and disconnect its agent, so that a new machine can take its"
                + " position and zone. Run this before starting the new agent. Refused during a rollout of the"
                + " cluster. Requires the admin role.",
        footer = {"  rota nodes replace n2", "  rota nodes replace n2 n5 --zone c"})
public final class ReplaceNodeCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node to replace.")
    String node = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW_NAME",
            defaultValue = "",
            description = "The new machine's node name. Default: the same.")
    String newName = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The new machine's zone; \"\" for none. Default: the old one's.")
    @Nullable String zone;

    @Override
    protected ExitCode run(OperatorClient client) {
        ReplaceNodeRequest.Builder request = ReplaceNodeRequest.newBuilder()
                .setRequestId(context().requestId())
                .setNode(node)
                .setNewName(newName);
        if (zone != null) {
            request.setZone(zone);
        }
        return context()
                .show(
                        client.call(NodeInventoryGrpc.getReplaceNodeMethod(), request.build()),
                        InventoryChangeView::text);
    }
}
