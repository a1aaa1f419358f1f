package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.rehearsal.PlanRehearsalView;
import dev.rota.summary.PlanChanges;
import dev.rota.summary.PlanDetails;
import dev.rota.summary.PlanFacts;
import dev.rota.summary.PlanSummary;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import java.util.List;
import java.util.Optional;

/** Renders a plan for review: a summary that fits one screen, and on request all details. */
public final class PlanView {

    private PlanView() {}

    /** The plan, with the command that applies it. {@code explain} adds all details, and abbreviates nothing. */
    public static String text(Plan plan, Page page, boolean explain) {
        Text text = body(plan, page, explain, false);
        if (plan.getDryRun()) {
            return text.heading("Dry run: omit --dry-run to get a plan that can be applied")
                    .toString();
        }
        if (PlanSummary.rejection(plan).isPresent()) {
            return text.toString();
        }
        String id = IdFormat.shown(plan.getId());
        text.line("");
        if (!explain) {
            text.line("Details:  rota plan show " + id + " --explain");
        }
        ReviewView.pending(plan).forEach(command -> text.line("Review:   " + command));
        if (PlanSummary.needsApproval(plan)) {
            text.line(
                    "Approve:  rota plan approve " + id + "   (as an operator other than " + plan.getCreatedBy() + ")");
        }
        return text.line("Apply:    " + page.paint(Tone.STRONG, "rota apply " + id + " --wait"))
                .toString();
    }

    /** Like {@link #text} without the commands, for a plan that is about to be applied. */
    public static String preview(Plan plan, Page page, boolean explain) {
        return body(plan, page, explain, false).line("").toString();
    }

    /** Like {@link #preview}, for a command that then asks about each manual step. */
    public static String beforeQuestions(Plan plan, Page page, boolean explain) {
        return body(plan, page, explain, true).line("").toString();
    }

    private static Text body(Plan plan, Page page, boolean complete, boolean asked) {
        Text text = new Text(page)
                .line(page.paint(
                        Tone.STRONG,
                        plan.getDryRun() ? "plan (dry run, not kept)" : "plan " + IdFormat.shown(plan.getId())))
                .field("cluster", cluster(plan.getCluster(), plan.getProduct()))
                .field("change", PlanSummary.change(plan))
                .add(PlanFacts.scope(plan, complete));
        modes(plan, text);
        text.add(PlanFacts.consequences(plan));
        PlanRehearsalView.add(plan, text);
        ReviewView.addVerdicts(plan, text);
        text.add(PlanFacts.approval(plan, TimeFormat::full));
        RequirementsView.addOpen(
                plan.getRequirementsList(),
                r -> r.getSentence().equals(plan.getRehearsal().getObstacle()),
                text);
        if (complete) {
            RequirementsView.addMet(plan.getRequirementsList(), text);
        }
        ScheduleView.add(plan, text);
        text.add(PlanChanges.of(plan, complete))
                .add(PlanDetails.metricGates(plan, complete))
                .section("Warnings", PlanSummary.warnings(plan));
        ReviewView.addPassages(plan, text, complete);
        text.add(RolloutFacts.alreadyBroken(plan.getOversight().getAlreadyBrokenList()));
        PlanStepsView.add(plan, text, complete, asked);
        if (complete) {
            PlanRehearsalView.addDetails(plan, text);
            details(plan, text);
        }
        return text;
    }

    private static void details(Plan plan, Text text) {
        String by = plan.getCreatedBy().isEmpty() ? "" : " by " + plan.getCreatedBy();
        text.add(PlanDetails.settings(plan))
                .field("planned", plan.hasCreatedAt() ? TimeFormat.full(plan.getCreatedAt()) + by : by.strip());
        ScheduleView.addForecast("Schedule, if it is applied now", plan.getBinding(), text);
        for (int i = 0; i < plan.getHopsCount(); i++) {
            text.add(PlanDetails.procedure(plan, i)).heading("Rules (>> marks the one that decided the mode)");
            plan.getHops(i).getReasonsList().forEach(reason -> ReasonView.add(reason, text));
            text.add(PlanDetails.work(plan, plan.getHops(i)));
        }
        text.add(PlanDetails.basis(plan));
    }

    private static void modes(Plan plan, Text text) {
        List<Hop> hops = plan.getHopsList();
        for (int i = 0; i < hops.size(); i++) {
            Hop hop = hops.get(i);
            Optional<Reason> decided =
                    hop.getReasonsList().stream().filter(Reason::getDecided).findFirst();
            String mode = hop.getMode()
                    + decided.map(r -> ": " + r.getSentence() + " [" + r.getCode() + "]")
                            .orElse("");
            Tone tone = hop.getMode().equals("soft") ? Tone.GOOD : Tone.WARN;
            if (hops.size() == 1) {
                text.field("mode", mode, tone);
            } else {
                text.field("hop " + (i + 1), "to " + hop.getTo() + ", " + mode, tone);
            }
            decided.filter(Reason::hasCited).ifPresent(r -> ReasonView.cite(15, r.getCited(), text));
        }
    }

    /** {@code cluster (product)}. */
    public static String cluster(String cluster, String product) {
        return product.isEmpty() ? cluster : cluster + " (" + product + ")";
    }
}
