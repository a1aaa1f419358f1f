package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Choices.Mode;
import dev.rota.cli.command.plan.ApplyCommand;
import dev.rota.cli.command.plan.ExplainOption;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.wire.operator.v1.Plan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota backup}: takes the recipe's backup without an upgrade. */
@Command(
        name = "backup",
        header = "Back up a cluster.",
        description = "Take the recipe's backup on every node, and copy it to the cluster's repository if it has one."
                + " If the backup needs a stop, the plan says so, and you are asked first.",
        footer = {"  rota backup chat", "  rota backup wiki --yes", "  rota backup chat --verify"})
public final class BackupCommand extends RemoteCommand {
    @Parameters(paramLabel = "CLUSTER", description = "The cluster.")
    String cluster = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Accept a stop without being asked.")
    boolean yes;

    @Option(names = "--dry-run", description = "Only show the plan. The viewer role may do this.")
    boolean dryRun;

    @Mixin
    PlanFlags options = new PlanFlags(PlanKind.BACKUP);

    @Mixin
    ExplainOption explain = new ExplainOption();

    @Override
    public void validate() {
        options.validate();
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        Plan plan = client.createPlan(options.request()
                .setCluster(cluster)
                .setRequestId(context().requestId())
                .setDryRun(dryRun)
                .build());
        if (dryRun) {
            return context().show(client, plan, explain::text);
        }
        if (!context().json()) {
            context().show(client, plan, explain::preview);
        }
        if (!yes && plan.getMode().equals(Choices.word(Mode.FULL_STOP))) {
            if (!context().attended()) {
                throw CommandFailure.of(
                        ExitCode.REFUSED,
                        "the backup of " + cluster + " needs a stop, so nothing was done",
                        "accept the outage with --yes");
            }
            ExitCode answer = context()
                    .session()
                    .interrupts()
                    .guard(() -> context().confirm("Stop " + cluster + " for the backup?"));
            if (answer != ExitCode.DONE) {
                return answer;
            }
        }
        return context().follow(client, ApplyCommand.start(context(), client, plan.getId(), false));
    }
}
