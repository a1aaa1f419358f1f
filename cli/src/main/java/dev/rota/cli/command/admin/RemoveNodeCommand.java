package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.InventoryChangeView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.inventory.v1.RemoveNodeRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rota nodes remove}: removes a node from its cluster. */
@Command(
        name = "remove",
        header = "Remove a node from its cluster.",
        description = "Remove a node on all coordinators, even if their configuration files list it. Its agent is"
                + " disconnected and refused; the product on it is not touched. Refused during a rollout of the"
                + " cluster. Requires the admin role.",
        footer = "  rota nodes remove n3")
public final class RemoveNodeCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE", description = "The node to remove.")
    String node = "";

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    protected ExitCode run(OperatorClient client) {
        RemoveNodeRequest.Builder request = RemoveNodeRequest.newBuilder()
                .setRequestId(context().requestId())
                .setNode(node);
        return ifNeeded.unlessAbsent(
                context(),
                RefusalCode.NO_NODE,
                () -> context()
                        .show(
                                client.call(NodeInventoryGrpc.getRemoveNodeMethod(), request.build()),
                                InventoryChangeView::text));
    }
}
