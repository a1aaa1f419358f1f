package dev.rota.cli.command.plan;

import dev.rota.cli.command.base.CommandContext;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import picocli.CommandLine.Command;

/** {@code rota restart}: plans a restart of a cluster's nodes. */
@Command(
        name = "restart",
        header = "Plans to restart every node in its turn.",
        description =
                "Plans the turns of an upgrade in which nothing is installed: every node is backed up, drained, taken out, stopped, started and"
                        + " proven healthy, one after the other, with the release it has. The service stays up. Where it cannot, as with a"
                        + " single node, the plan is refused until --mode full-stop says that an outage is meant.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota restart chat",
            "  rota restart chat --apply",
            "  rota restart chat --in-window --apply",
            "  rota restart chat --canary 1 --pause-after canary",
            "  rota restart wiki --mode full-stop --dry-run"
        })
public final class RestartCommand extends SameVersionCommand {
    public RestartCommand(CommandContext context) {
        super(context);
    }

    @Override
    String verb() {
        return "restart";
    }

    @Override
    public CreatePlanRequest.Builder request() {
        return super.request().setRestart(true);
    }
}
