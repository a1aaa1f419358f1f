package dev.rota.cli.command.plan;

import com.google.protobuf.Empty;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.ConfigurationChoice;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
    @Option(names = "--restart", description = "Restart the changed nodes even if a reload would be enough.")
    boolean restart;

    @Option(
            names = "--last-good",
            description = "Undo the pending edits instead. The edited files are kept beside the restored ones.")
    boolean lastGood;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    String verb() {
        return "reconfigure";
    }

    @Override
    public CreatePlanRequest.Builder request() {
        return super.request()
                .setReconfigure(
                        ConfigurationChoice.newBuilder().setRestart(restart).setLastGood(lastGood));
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
