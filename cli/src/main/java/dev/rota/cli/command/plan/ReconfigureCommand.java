package dev.rota.cli.command.plan;

import com.google.protobuf.Empty;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.option.PlanKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code rota reconfigure}: plans the activation of edited configuration files. */
@Command(
        name = "reconfigure",
        header = "Plan the activation of edited files or new certificates.",
        description =
                "Activate the configuration files that were edited on the nodes. All nodes validate them first. Each"
                        + " changed node then reloads, or restarts if a reload is not enough. By default a node that fails"
                        + " returns to its last good files, and the rollout ends. --mode applies only if a restart is needed.",
        footer = {
            "  rota reconfigure chat",
            "  rota reconfigure chat --apply --if-needed",
            "  rota reconfigure chat --last-good --apply"
        })
public final class ReconfigureCommand extends SameVersionCommand {
    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    public ReconfigureCommand() {
        super(PlanKind.RECONFIGURE);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ifNeeded.begin(context());
        try {
            return super.run(client);
        } catch (CommandFailure refusal) {
            ifNeeded.require(RefusalCode.NOTHING_CHANGED, refusal);
            return IfNeeded.holds(context(), Empty.getDefaultInstance(), refusal.sentence());
        }
    }
}
