package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import picocli.CommandLine.Option;

/** Options that choose whether a plan is previewed, saved or applied immediately. */
final class ApplyOptions {
    @Option(names = "--dry-run", description = "Only show what would be planned. Nothing is kept, and viewers may.")
    boolean dryRun;

    @Option(
            names = "--apply",
            description =
                    "Carry the plan out at once and follow it until it ends or needs a person, as 'rota apply PLAN --wait' does.")
    boolean apply;

    @Option(
            names = "--no-wait",
            description = "With --apply: end with exit code 9 instead of waiting for the window to open.")
    boolean noWait;

    @Option(names = "--wait", hidden = true, description = "What --apply does anyway.")
    boolean wait;

    /** What is wrong with them, empty if nothing is. */
    String problem() {
        if (dryRun && apply) {
            return "either --dry-run or --apply, not both";
        }
        if (noWait && !apply) {
            return "--no-wait needs --apply: without it there is only a plan";
        }
        return wait && !apply ? "--wait needs --apply: without it there is only a plan" : "";
    }

    /** Makes the plan, shows it, and does with it what was asked for. */
    ExitCode run(CommandContext context, OperatorClient client, CreatePlanRequest.Builder request) {
        Plan plan = client.createPlan(request.setDryRun(dryRun).build());
        if (!apply) {
            return context.show(client, plan, (p, page) -> PlanView.text(p, page, false));
        }
        if (!context.json()) {
            context.show(client, plan, PlanView::brief);
        }
        return context.follow(client, ApplyCommand.start(context, client, plan.getId(), noWait));
    }
}
