package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.option.PlanKind;
import dev.rota.wire.operator.v1.Plan;
import picocli.CommandLine.Command;

/** {@code rota patch}: plans operating system package updates. */
@Command(
        name = "patch",
        header = "Plan operating system updates, node by node.",
        description = "Plan operating system package updates (apt or dnf). Each node in turn is drained,"
                + " removed from the cluster, stopped, updated, rebooted if needed, started and checked for"
                + " health. The plan lists the updates available on the nodes, and exactly those versions are"
                + " installed. Held packages are not changed. Automatic updates are suspended until all nodes"
                + " are done. If no node has updates, the command says so and exits with code 0.",
        footer = {
            "  rota patch chat --dry-run",
            "  rota patch chat --security-only --apply",
            "  rota patch chat --reboot always --in-window --apply",
            "  rota patch wiki --mode full-stop --reboot never"
        })
public final class PatchCommand extends SameVersionCommand {
    public PatchCommand() {
        super(PlanKind.PATCH);
    }

    /** Succeeds if the cluster is up to date, so that a scheduled job with nothing to do raises no alert. */
    @Override
    protected ExitCode run(OperatorClient client) {
        try {
            return super.run(client);
        } catch (CommandFailure failure) {
            if (!RefusalCode.UP_TO_DATE.matches(failure.rotaCode())) {
                throw failure;
            }
            Plan nothing = Plan.newBuilder()
                    .setCluster(cluster)
                    .setOperation(OperationKind.PATCH.label())
                    .build();
            return context().show(nothing, (plan, page) -> failure.sentence() + "\n");
        }
    }
}
