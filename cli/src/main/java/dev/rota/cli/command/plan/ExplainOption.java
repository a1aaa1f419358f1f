package dev.rota.cli.command.plan;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.wire.operator.v1.Plan;
import picocli.CommandLine.Option;

/** The option that shows a plan in full instead of its summary. */
public final class ExplainOption {
    @Option(
            names = "--explain",
            description = "Show the full plan instead of the summary: all rules, batches, digests, rollback details"
                    + " and time-outs.")
    boolean enabled;

    public String text(Plan plan, Page page) {
        return PlanView.text(plan, page, enabled);
    }

    String beforeQuestions(Plan plan, Page page) {
        return PlanView.beforeQuestions(plan, page, enabled);
    }

    public String preview(Plan plan, Page page) {
        return PlanView.preview(plan, page, enabled);
    }
}
