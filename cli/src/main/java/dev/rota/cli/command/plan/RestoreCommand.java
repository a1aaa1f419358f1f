package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code rota restore}: plans the restore of a node's backup. */
@Command(
        name = "restore",
        header = "Plan the restore of a node from a backup.",
        description = {
            "Plan a full stop of the node's cluster that restores a backup on the node and keeps the"
                    + " installed release. 'rota nodes backups' lists the backups. If the nodes join each other,"
                    + " all of them get the restored data. The plan shows what is lost; 'rota apply' runs it.",
            "To also roll back the release, use 'rota rollback CLUSTER'."
        },
        footer = {
            "  rota nodes restore n2 --dry-run",
            "  rota nodes restore n2 --accept-loss",
            "  rota nodes restore n2 --backup chat-7.1 --accept-loss"
        })
public final class RestoreCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE", description = "The node to restore.")
    String node = "";

    @Mixin
    PlanFlags options = new PlanFlags(PlanKind.RESTORE);

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    @Override
    public void validate() {
        options.validate();
        applyOptions.validate();
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        return applyOptions.run(
                context(),
                client,
                options.request().setRequestId(context().requestId()).setRestoreNode(node));
    }
}
