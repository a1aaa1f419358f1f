package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Base class for commands that give each node a turn without changing its release. */
abstract class SameVersionCommand extends RemoteCommand {
    @Parameters(paramLabel = "CLUSTER", description = "The cluster.")
    String cluster = "";

    @Mixin
    PlanFlags options;

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    SameVersionCommand(PlanKind kind) {
        options = new PlanFlags(kind);
    }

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
                options.request().setCluster(cluster).setRequestId(context().requestId()));
    }
}
