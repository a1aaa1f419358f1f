package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.cli.view.rehearsal.PlanRehearsalView;
import dev.rota.contract.OperationKind;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Renders a plan for review: a summary that fits one screen, and on request all details. */
public final class PlanView {
    /** Reasons that report a doubt instead of a rule. */
    private static final Set<String> WARNING_CODES = Set.of("MODULES_DIFFER", "PACKAGES_UNSURE");

    private PlanView() {}

    /** The plan, with the command that applies it. {@code explain} adds all details, and abbreviates nothing. */
    public static String text(Plan plan, Page page, boolean explain) {
        Text text = body(plan, page, explain);
        if (plan.getDryRun()) {
            return text.heading("Dry run: omit --dry-run to get a plan that can be applied")
                    .toString();
        }
        String id = IdFormat.shown(plan.getId());
        text.line("");
        if (!explain) {
            text.line("Details:  rota plan show " + id + " --explain");
        }
        ReviewView.pending(plan).forEach(command -> text.line("Review:   " + command));
        if (ApprovalView.pending(plan)) {
            text.line("Approve:  " + ApprovalView.command(plan));
        }
        return text.line("Apply:    " + page.paint(Tone.STRONG, "rota apply " + id + " --wait"))
                .toString();
    }

    /** The same without the commands, for a plan that is about to be applied. */
    public static String preview(Plan plan, Page page, boolean explain) {
        return body(plan, page, explain).line("").toString();
    }

    private static Text body(Plan plan, Page page, boolean complete) {
        Text text = new Text(page)
                .line(page.paint(
                        Tone.STRONG,
                        plan.getDryRun() ? "plan (dry run, not kept)" : "plan " + IdFormat.shown(plan.getId())))
                .field("cluster", cluster(plan.getCluster(), plan.getProduct()))
                .field("change", change(plan))
                .field("migrations", String.join(" ", plan.getMigrationsList()))
                .field("nodes", TurnsView.order(plan, complete))
                .field("left out", SafeguardsView.leftOut(plan.getScope(), complete))
                .field("pauses", TurnsView.pauses(plan));
        modes(plan, text);
        text.field("quorum", SafeguardsView.quorum(plan))
                .field("defaults", String.join(", ", plan.getFromDefaultsList()))
                .field("assumed", PlanDetailsView.facts(plan.getAssumedMap()))
                .field("override", plan.getOverride())
                .field("again", plan.getAgain());
        if (plan.getBatchesCount() > 0) {
            text.field("duration", duration(plan))
                    .field("downtime", DowntimeForecast.of(plan))
                    .field("on failure", failure(plan));
            RollbackStatement.add(plan, text);
            SafeguardsView.addFinalize(plan, text);
        }
        PlanRehearsalView.add(plan, text);
        ReviewView.addVerdicts(plan, text);
        ApprovalView.add(plan, text);
        ScheduleView.add(plan, text);
        PackagesView.add(plan, text, complete);
        HostsView.add(plan, text, complete);
        ModulesView.add(plan, text, complete);
        warnings(plan, text);
        ReviewView.addPassages(plan, text, complete);
        MonitoringView.broken(plan.getOversight().getAlreadyBrokenList(), text);
        PlanStepsView.add(plan, text, complete);
        if (complete) {
            PlanRehearsalView.addDetails(plan, text);
            PlanDetailsView.add(plan, text);
        }
        return text;
    }

    /** A plan of an older coordinator has no hops, and counts as one. */
    static List<Hop> hops(Plan plan) {
        return plan.getHopsCount() > 0
                ? plan.getHopsList()
                : List.of(Hop.newBuilder()
                        .setFrom(plan.getFrom())
                        .setTo(plan.getTo())
                        .setMode(plan.getMode())
                        .addAllReasons(plan.getReasonsList())
                        .setStrategy(plan.getStrategy())
                        .setArtifactSha256(plan.getArtifactSha256())
                        .setBatches(plan.getBatchesCount())
                        .build());
    }

    static List<Batch> batches(Plan plan, Hop hop) {
        return plan.getBatchesList().subList(hop.getFirstBatch(), hop.getFirstBatch() + hop.getBatches());
    }

    private static String change(Plan plan) {
        if (!plan.getRestores().isEmpty()) {
            return "restore backup " + plan.getRestores() + "; the version stays " + plan.getFrom();
        }
        if (plan.getOperation().equals("finalize")) {
            return "finalize the upgrade from " + plan.getFrom() + " to " + plan.getTo();
        }
        String reverted = plan.getRollbackOf().isEmpty() ? "" : "roll back " + plan.getRollbackOf();
        if (keepsReleaseAndData(plan.getOperation())) {
            return plan.getOperation() + (reverted.isEmpty() ? "" : " to " + reverted) + "; the version stays "
                    + plan.getFrom();
        }
        String path = String.join(
                " -> ", plan.getPathList().isEmpty() ? List.of(plan.getFrom(), plan.getTo()) : plan.getPathList());
        return reverted.isEmpty() ? path : reverted + ": " + path;
    }

    /** Whether the nodes keep the release they have, and their data. */
    public static boolean keepsReleaseAndData(String operation) {
        return OperationKind.of(operation)
                .filter(OperationKind::keepsReleaseAndData)
                .isPresent();
    }

    private static void modes(Plan plan, Text text) {
        List<Hop> hops = hops(plan);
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

    private static String duration(Plan plan) {
        if (plan.getEstimateMs() == 0) {
            return "unknown: not every phase has an estimate yet";
        }
        boolean waits = plan.getManualCount() > 0 || plan.getPausesBeforeCount() > 0;
        return about(plan.getEstimateMs()) + (waits ? ", plus the time it waits for an operator" : "");
    }

    /** An estimate, rounded up to seconds. */
    static String about(long ms) {
        return "about " + Units.setting((ms + 999) / 1000 * 1000);
    }

    private static String failure(Plan plan) {
        FailurePolicy policy = plan.getFailure();
        String retries = policy.getRetries() == 0
                ? ""
                : "retry " + (policy.getRetries() == 1 ? "once" : "up to " + policy.getRetries() + " times")
                        + " (backoff " + Units.setting(policy.getBackoffMs()) + "), then ";
        boolean onlyFullStop = plan.getMode().equals("full-stop") && plan.getHopsCount() <= 1;
        String then = onlyFullStop && policy.getThen().startsWith("rollback")
                ? "hold for an operator: a full stop is never rolled back automatically"
                : switch (policy.getThen()) {
                    case "rollback-node" -> "roll back the failed node and end the rollout";
                    case "rollback-all" -> "roll back the failed node and those before it, and end the rollout";
                    default -> "hold for an operator";
                };
        return retries + then;
    }

    private static void warnings(Plan plan, Text text) {
        List<String> warnings = new ArrayList<>();
        for (Hop hop : hops(plan)) {
            for (Undo undo : hop.getUndoList()) {
                if (!undo.getPossible() && undo.hasCited()) {
                    warnings.add("the notes describe an irreversible change: " + ReasonView.quote(undo.getCited()));
                } else if (!undo.getPossible() && RollbackStatement.recovers(plan)) {
                    warnings.add(undo.getSentence());
                }
            }
            hop.getReasonsList().stream()
                    .filter(reason -> WARNING_CODES.contains(reason.getCode()))
                    .forEach(reason -> warnings.add(reason.getSentence() + " [" + reason.getCode() + "]"));
        }
        warnings.addAll(plan.getWarningsList());
        if (!warnings.isEmpty()) {
            text.heading("Warnings");
            warnings.stream().distinct().forEach(text::item);
        }
    }

    /** {@code cluster (product)}. */
    public static String cluster(String cluster, String product) {
        return product.isEmpty() ? cluster : cluster + " (" + product + ")";
    }
}
