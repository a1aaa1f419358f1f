package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.NodesView;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota nodes}: lists nodes with their state and problems. */
@Command(
        name = "nodes",
        header = "List nodes and their state.",
        customSynopsis = {
            "rota nodes [OPTIONS] [CLUSTER]",
            "       rota nodes add [OPTIONS] CLUSTER NODE",
            "       rota nodes replace [OPTIONS] NODE [NEW_NAME]",
            "       rota nodes remove NODE",
            "       rota nodes backups [CLUSTER|NODE]",
            "       rota nodes restore [OPTIONS] NODE",
            "       rota nodes modules NODE|CLUSTER",
            "       rota nodes test-account [--remove] CLUSTER",
        },
        description = "List every node with its version, service state, agent, current phase and problems.",
        footer = {"  rota nodes", "  rota nodes chat --output json", "  rota nodes backups chat"})
public final class NodesCommand extends RemoteCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER",
            defaultValue = "",
            description = "Only this cluster. Default: all.")
    String cluster = "";

    @Override
    protected ExitCode run(OperatorClient client) {
        return context()
                .show(
                        client.call(
                                OperatorGrpc.getListNodesMethod(),
                                ListNodesRequest.newBuilder()
                                        .setCluster(cluster)
                                        .build()),
                        NodesView::text);
    }
}
