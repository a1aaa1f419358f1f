package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.command.option.TurnCommandOptions;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota restore}: plans the restore of a node's backup. */
@Command(
        name = "restore",
        header = "Plan the restore of a node from a backup.",
        description = {
            "Plan a full stop of the node's cluster that restores a backup on the node and keeps the"
                    + " installed release. 'rota nodes backups' lists the backups. If the nodes join each other,"
                    + " all of them get the restored data. The plan shows what is lost; 'rota apply' runs it.",
            "To also roll back the release, use 'rota plan CLUSTER --rollback-of ROLLOUT'."
        },
        footer = {
            "  rota nodes restore n2 --dry-run",
            "  rota nodes restore n2 --accept-loss",
            "  rota nodes restore n2 --backup chat-7.1 --accept-loss"
        })
public final class RestoreCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE", description = "The node to restore.")
    String node = "";

    @Option(
            names = "--backup",
            paramLabel = "HOP",
            defaultValue = "",
            description =
                    "The backup, identified by its hop, such as chat-7.1, or a copy by its snapshot. Default: the newest backup of the"
                            + " installed release.")
    String backup = "";

    @Mixin
    DataLossOptions loss = new DataLossOptions();

    @Mixin
    GateOptions gate = new GateOptions();

    @Mixin
    TurnCommandOptions.WithStop commands = new TurnCommandOptions.WithStop();

    @Mixin
    WindowOptions binding = new WindowOptions();

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    @Override
    public void validate() {
        var options = new OptionValidator("nodes restore");
        binding.validate(options);
        applyOptions.validate(options);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setRequestId(context().requestId())
                .setRestoreNode(node)
                .setRestoreBackup(backup)
                .setAcceptLoss(loss.accept)
                .setNoBackup(loss.noBackup);
        gate.into(request);
        commands.into(request);
        binding.into(request);
        return applyOptions.run(context(), client, request);
    }
}
