package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.wire.operator.v1.AcceptDataRequest;
import dev.rota.wire.operator.v1.AcceptedData;
import dev.rota.wire.operator.v1.OperatorGrpc;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota data}: the standing answers about data that Rota cannot keep. */
@Command(
        name = "data",
        header = "Decide about data that Rota cannot keep.",
        description = "A plan lists where the application keeps its data. Rota restores no backup that does not cover"
                + " one of those places, and stops no node that would drop one, until you accept that place by name.")
public final class DataCommand extends CommandGroup {
    abstract static class Change extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster.")
        String cluster = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "PLACE",
                description = "A place, as the plan names it.")
        List<String> names = List.of();

        final ExitCode send(OperatorClient client, boolean revoke) {
            AcceptedData accepted = client.call(
                    OperatorGrpc.getAcceptDataMethod(),
                    AcceptDataRequest.newBuilder()
                            .setRequestId(context().requestId())
                            .setCluster(cluster)
                            .addAllNames(names)
                            .setRevoke(revoke)
                            .build());
            return context().show(accepted, DataCommand::view);
        }
    }

    @Command(
            name = "accept",
            header = "Accept that Rota cannot keep a place of a cluster's data.",
            description = "Allow rollbacks from a backup that does not cover the place, and turns that drop its data."
                    + " The answer stands for all later rollouts of the cluster, also unattended ones.",
            footer = "  rota data accept db 'unlogged tables'")
    public static final class Accept extends Change {
        @Override
        protected ExitCode run(OperatorClient client) {
            return send(client, false);
        }
    }

    @Command(
            name = "revoke",
            header = "Withdraw the acceptance of a place.",
            description = "Rota asks about the place again. A rollout that has begun is not affected.",
            footer = "  rota data revoke db 'unlogged tables'")
    public static final class Revoke extends Change {
        @Override
        protected ExitCode run(OperatorClient client) {
            return send(client, true);
        }
    }

    private static String view(AcceptedData accepted, Page page) {
        String names = accepted.getNamesCount() == 0 ? "nothing" : String.join(", ", accepted.getNamesList());
        return new Text(page)
                .paragraph(0, TextWidth.printable("accepted for " + accepted.getCluster() + ": " + names))
                .toString();
    }
}
