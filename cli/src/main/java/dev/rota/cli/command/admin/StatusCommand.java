package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.base.WindowZones;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.StatusView;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Status;
import picocli.CommandLine.Command;

/** {@code rota status}: shows the leader and the state of every cluster. */
@Command(
        name = "status",
        header = "Show the coordinators and all clusters.",
        description = "Show the coordinator that answered, the leader, and each cluster's nodes, running versions and"
                + " active rollout.",
        footer = {"  rota status", "  rota status --output json"})
public final class StatusCommand extends RemoteCommand {
    @Override
    protected ExitCode run(OperatorClient client) {
        Status status = client.status();
        // Without a leader, the calendar request for the time zone would fail.
        boolean waits =
                !status.getMayBeOld() && status.getClustersList().stream().anyMatch(Cluster::hasBarred);
        return context()
                .show(
                        status,
                        (shown, page) -> StatusView.text(
                                shown, waits ? page.in(context().clocks(client, WindowZones.ANY)) : page));
    }
}
