package dev.rota.cli.command.plan;

import dev.rota.option.PlanKind;
import picocli.CommandLine.Command;

/** {@code rota restart}: plans a restart of a cluster's nodes. */
@Command(
        name = "restart",
        header = "Plan a restart of a cluster, node by node.",
        description = "Plan a rolling restart. Each node in turn is drained, removed from the cluster,"
                + " stopped, started and checked for health. Nothing is installed, and the service stays up. If"
                + " it cannot stay up, as with a single node, the plan is refused unless you accept the outage"
                + " with --mode full-stop. A node is backed up only if the plan says so.",
        footer = {
            "  rota restart chat",
            "  rota restart chat --apply",
            "  rota restart chat --nodes n2 --apply",
            "  rota restart chat --in-window --apply",
            "  rota restart chat --canary 1 --pause-after canary",
            "  rota restart wiki --mode full-stop --dry-run"
        })
public final class RestartCommand extends SameVersionCommand {
    public RestartCommand() {
        super(PlanKind.RESTART);
    }
}
