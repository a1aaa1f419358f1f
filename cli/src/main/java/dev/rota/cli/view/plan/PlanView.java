package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.rehearsal.PlanRehearsalView;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.summary.ConfigurationSummary;
import dev.rota.summary.DataStatement;
import dev.rota.summary.DowntimeForecast;
import dev.rota.summary.PlanSummary;
import dev.rota.summary.RollbackStatement;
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
            text.line("Approve:  " + ApprovalView.command(plan));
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
                .field("change", PlanSummary.change(plan));
        PlanSummary.images(plan).forEach(change -> text.field("image", change));
        text.field("migrations", String.join(" ", plan.getMigrationsList()))
                .field("nodes", TurnsView.order(plan, complete))
                .field("left out", SafeguardsView.leftOut(plan.getScope(), complete))
                .field("pauses", TurnsView.pauses(plan))
                .field("commands", PlanSummary.turnCommands(plan));
        modes(plan, text);
        text.field("quorum", SafeguardsView.quorum(plan))
                .field("defaults", String.join(", ", plan.getFromDefaultsList()))
                .field("assumed", PlanDetailsView.facts(plan.getAssumedMap()))
                .field("override", plan.getOverride())
                .field("again", plan.getAgain());
        if (plan.getBatchesCount() > 0) {
            text.field("duration", PlanSummary.duration(plan))
                    .field("downtime", DowntimeForecast.of(plan))
                    .field("also stops", PlanSummary.neighbours(plan))
                    .field("smoke tests", PlanSummary.smokeTests(plan))
                    .field("untested", plan.getOversight().getUntested())
                    .field("census", PlanSummary.census(plan))
                    .field("on failure", PlanSummary.failure(plan));
            text.field(RollbackStatement.recovers(plan) ? "data" : "rollback", RollbackStatement.of(plan))
                    .field("storage", String.join("; ", DataStatement.of(plan)))
                    .field("restore", plan.getReplacedData())
                    .field("evidence", PlanSummary.evidence(plan));
            SafeguardsView.addFinalize(plan, text);
        }
        PlanRehearsalView.add(plan, text);
        ReviewView.addVerdicts(plan, text);
        ApprovalView.add(plan, text);
        RequirementsView.addOpen(plan.getRequirementsList(), plan.getRehearsal().getObstacle(), text);
        if (complete) {
            RequirementsView.addMet(plan.getRequirementsList(), text);
        }
        ScheduleView.add(plan, text);
        text.section("Configuration", ConfigurationSummary.changes(plan));
        PackagesView.add(plan, text, complete);
        HostsView.add(plan, text, complete);
        ModulesView.add(plan, text, complete);
        MonitoringView.addMetricGates(plan, text, complete);
        text.section("Warnings", PlanSummary.warnings(plan));
        ReviewView.addPassages(plan, text, complete);
        MonitoringView.broken(plan.getOversight().getAlreadyBrokenList(), text);
        PlanStepsView.add(plan, text, complete, asked);
        if (complete) {
            PlanRehearsalView.addDetails(plan, text);
            PlanDetailsView.add(plan, text);
        }
        return text;
    }

    /** Whether the nodes keep the release they have, and their data. */
    public static boolean keepsReleaseAndData(String operation) {
        return OperationKind.of(operation)
                .filter(OperationKind::keepsReleaseAndData)
                .isPresent();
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
