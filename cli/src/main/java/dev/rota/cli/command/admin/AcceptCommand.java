package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.NodesView;
import dev.rota.wire.operator.v1.AcceptNodesRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Accepts the current versions and membership of nodes as expected, clearing drift. */
@Command(
        name = "accept",
        header = "Accept the current state of nodes as the expected state.",
        description = "Record the nodes' current state and membership as expected. This clears the drift in status and"
                + " nodes, and new plans start from this state. It says nothing about a migration: use --data or"
                + " --restored for that, and name the cluster if its nodes share the data. Requires the operator role.",
        footer = {
            "  rota nodes accept n2 --restored --reason 'from a disk image'",
            "  rota nodes accept chat --data 2.0 --reason 'migrated manually'",
            "  rota nodes accept chat --reason 'new recipe on all nodes'"
        })
public final class AcceptCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "SUBJECT", description = "A node, or a cluster for all its nodes.")
    String subject = "";

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why the current state is correct.")
    String reason = "";

    @Option(
            names = "--restored",
            description = "The data was restored to the format of the running release, so the next upgrade must"
                    + " migrate it again.")
    boolean restored;

    @Option(
            names = "--data",
            paramLabel = "VERSION",
            description = "The release whose format the data has, or 'unchanged' if it is as Rota recorded it.")
    String data = "";

    @Option(names = "--finalized", description = "With --data: the finalize phase of that release has run.")
    boolean finalized;

    @Override
    protected ExitCode run(OperatorClient client) {
        return context()
                .show(
                        client.acceptNodes(AcceptNodesRequest.newBuilder()
                                .setRequestId(context().requestId())
                                .setSubject(subject)
                                .setReason(reason)
                                .setRestored(restored)
                                .setData(data)
                                .setFinalized(finalized)
                                .build()),
                        NodesView::text);
    }
}
