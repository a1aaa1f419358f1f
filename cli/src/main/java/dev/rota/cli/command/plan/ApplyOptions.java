package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.ManualStepPrompt;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.InvalidOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that choose whether a plan is previewed, saved or applied immediately. */
final class ApplyOptions {
    @Mixin
    ExplainOption explain = new ExplainOption();

    @Option(names = "--dry-run", description = "Show the plan without saving it. The viewer role may do this.")
    boolean dryRun;

    @Option(
            names = "--apply",
            description = "Apply the plan immediately and follow the rollout until it ends or is held, like 'rota apply"
                    + " PLAN --wait'.")
    boolean apply;

    @Option(
            names = "--no-wait",
            description = "With --apply: exit with code 9 instead of waiting for the window to open.")
    boolean noWait;

    @Option(names = "--wait", hidden = true, description = "Implied by --apply.")
    boolean wait;

    void validate() {
        InvalidOption.require(!(dryRun && apply), "dry-run", "use either --dry-run or --apply, not both");
        InvalidOption.require(!noWait || apply, "no-wait", "--no-wait needs --apply");
        InvalidOption.require(!wait || apply, "wait", "--wait needs --apply");
    }

    /** Creates and shows the plan, and applies it if requested. */
    ExitCode run(CommandContext context, OperatorClient client, CreatePlanRequest.Builder request) {
        Plan plan = client.createPlan(request.setDryRun(dryRun).build());
        context.console().changed(true);
        if (!apply) {
            return context.show(client, plan, explain::text);
        }
        if (!context.json()) {
            context.show(client, plan, explain::preview);
        }

        Rollout started = ApplyCommand.startNew(context, client, plan.getId(), noWait);
        return context.attended() && plan.getManualCount() > 0
                ? new ManualStepPrompt(context, client, plan).follow(started, true)
                : context.follow(client, started);
    }
}
