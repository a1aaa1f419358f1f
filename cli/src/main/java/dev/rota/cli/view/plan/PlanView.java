package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.contract.OperationKind;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.Gate;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.Limit;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.SqlStep;
import dev.rota.wire.operator.v1.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders a plan for review before it is applied. */
public final class PlanView {
    /** Of a step that concerns only some clusters. */
    private static final Pattern CONDITION = Pattern.compile("\\[only (\\w+)=([^;\\]]+)");

    private PlanView() {}

    /**
     * The plan.
     *
     * @param explain whether all that the notes say is shown too
     */
    public static String text(Plan plan, Page page, boolean explain) {
        List<Hop> hops = hops(plan);
        boolean single = hops.size() == 1;
        Text text = new Text(page)
                .line(page.paint(
                        Tone.STRONG,
                        plan.getDryRun() ? "plan (dry run, not kept)" : "plan " + IdFormat.shown(plan.getId())))
                .field("operation", operation(plan))
                .field("cluster", cluster(plan.getCluster(), plan.getProduct()))
                .field("path", path(plan))
                .field("mode", plan.getMode(), tone(plan.getMode()));
        if (single) {
            text.field("strategy", strategy(plan.getMode(), plan.getStrategy()));
        }
        text.field("limits", limits(hops, plan))
                .field("gate", gate(plan.getGate()))
                .field("estimate", estimate(plan.getEstimateMs()));
        ScheduleView.add(plan, text);
        MonitoringView.add(plan.getOversight(), text);
        text.field("artifact", single ? plan.getArtifactSha256() : "")
                .field("recipe", plan.getRecipeDigest())
                .field("migrations", single ? String.join(" ", plan.getMigrationsList()) : "")
                .field("detected", facts(plan.getDetectedMap()))
                .field("assumed", facts(plan.getAssumedMap()))
                .field("override", plan.getOverride())
                .field("again", plan.getAgain())
                .field("failure", plan.getBatchesCount() == 0 ? "" : failure(plan))
                .field("pauses", TurnsView.pauses(plan))
                .field("planned", planned(plan));
        warnings(plan, text);
        MonitoringView.broken(plan.getOversight().getAlreadyBrokenList(), text);
        ModulesView.add(plan, text);
        PackagesView.add(plan, text);
        ScheduleView.addForecast("When, if it is applied now", plan.getBinding(), text);
        int number = 0;
        for (Hop hop : hops) {
            number++;
            if (!single) {
                text.heading("Hop " + number + " of " + hops.size() + ": " + hop.getFrom() + " -> " + hop.getTo())
                        .field("mode", hop.getMode(), tone(hop.getMode()))
                        .field("strategy", strategy(hop.getMode(), hop.getStrategy()))
                        .field("estimate", estimate(hop.getEstimateMs()))
                        .field("artifact", hop.getArtifactSha256())
                        .field("migrations", String.join(" ", hop.getMigrationsList()));
            }
            hop(plan, hop, text);
        }
        sql(plan, text);
        byHand(plan, single, text);
        if (explain) {
            findings(plan, text);
            basis(plan, text);
            limits(plan, text);
        } else if (plan.getFindingsCount() > 0) {
            text.heading("Notes: " + plan.getFindingsCount()
                    + (plan.getFindingsCount() == 1
                            ? " finding; --explain shows it"
                            : " findings; --explain shows them"));
        }
        return (plan.getDryRun()
                        ? text.heading("Nothing was kept: the same without --dry-run makes a plan to apply")
                        : text.heading("Apply it with")
                                .line("  rota apply " + IdFormat.shown(plan.getId()) + " --wait"))
                .toString();
    }

    /** What is about to be carried out, in a few lines. */
    public static String brief(Plan plan, Page page) {
        Text text = new Text(page)
                .line(page.paint(Tone.STRONG, "plan " + IdFormat.shown(plan.getId())))
                .field("operation", operation(plan))
                .field("cluster", cluster(plan.getCluster(), plan.getProduct()))
                .field("path", path(plan))
                .field("estimate", estimate(plan.getEstimateMs()));
        ScheduleView.add(plan, text);
        ModulesView.add(plan, text);
        PackagesView.add(plan, text);
        warnings(plan, text);
        return text.line("").toString();
    }

    /** Every time-out and limit. */
    private static void limits(Plan plan, Text text) {
        if (plan.getLimitsCount() == 0) {
            return;
        }
        Table table = Table.of(
                Column.folded("LIMIT", 16),
                Column.right("VALUE"),
                Column.left("FROM"),
                Column.folded("WHEN IT IS OVER", 20));
        for (Limit limit : plan.getLimitsList()) {
            table.row(
                    Cell.of(TextWidth.printable(limit.getName())),
                    Cell.of(limit.getValue()),
                    Cell.of(limit.getSource()),
                    Cell.of(TextWidth.printable(limit.getThen())));
        }
        text.heading("Time-outs and limits").table(2, table);
    }

    /** A coordinator from before there were hops tells of one. */
    private static List<Hop> hops(Plan plan) {
        return plan.getHopsCount() > 0
                ? plan.getHopsList()
                : List.of(Hop.newBuilder()
                        .setFrom(plan.getFrom())
                        .setTo(plan.getTo())
                        .setMode(plan.getMode())
                        .addAllReasons(plan.getReasonsList())
                        .setBatches(plan.getBatchesCount())
                        .build());
    }

    private static void hop(Plan plan, Hop hop, Text text) {
        text.heading("Decision (>> marks the rule that decided)");
        hop.getReasonsList().forEach(reason -> ReasonView.add(reason, text));
        if (hop.getBatches() == 0) {
            text.heading("Work: nothing to do");
        } else {
            text.heading("Work, one batch after the other").table(2, batches(plan, hop));
            TurnsView.addOrder(plan, hop, text);
        }
        if (hop.getUndoCount() > 0) {
            text.heading(goesBack(plan) ? "What stays, and what is lost (no)" : "What can be taken back");
            hop.getUndoList().forEach(undo -> undo(undo, text));
        }
    }

    /** An upgrade is what everybody expects. */
    private static String operation(Plan plan) {
        if (!plan.getRestores().isEmpty()) {
            return "restore of backup " + plan.getRestores();
        }
        if (keepsReleaseAndData(plan.getOperation())) {
            return plan.getOperation()
                    + (plan.getRollbackOf().isEmpty() ? "" : " that takes rollout " + plan.getRollbackOf() + " back");
        }
        return plan.getRollbackOf().isEmpty() ? "" : plan.getOperation() + " of rollout " + plan.getRollbackOf();
    }

    private static String path(Plan plan) {
        if (!plan.getRestores().isEmpty() || keepsReleaseAndData(plan.getOperation())) {
            return plan.getFrom() + " stays";
        }
        return String.join(
                " -> ", plan.getPathList().isEmpty() ? List.of(plan.getFrom(), plan.getTo()) : plan.getPathList());
    }

    /** Whether the nodes keep the release they have, and their data. */
    public static boolean keepsReleaseAndData(String operation) {
        return OperationKind.of(operation)
                .filter(OperationKind::keepsReleaseAndData)
                .isPresent();
    }

    private static boolean goesBack(Plan plan) {
        return !plan.getRollbackOf().isEmpty() || !plan.getRestores().isEmpty();
    }

    private static void undo(Undo undo, Text text) {
        text.field(undo.getPossible() ? "yes" : "no", TextWidth.printable(undo.getSentence()));
        if (undo.hasCited()) {
            ReasonView.cite(15, undo.getCited(), text);
        }
    }

    private static void warnings(Plan plan, Text text) {
        List<String> warnings = new ArrayList<>(plan.getWarningsList());
        if (!plan.getRollbackObstacle().isEmpty()) {
            warnings.add(0, "rollback to " + plan.getFrom() + " is impossible: " + plan.getRollbackObstacle());
        }
        if (!warnings.isEmpty()) {
            text.heading("Warnings");
            warnings.forEach(warning -> text.paragraph(2, TextWidth.printable(warning)));
        }
    }

    private static void sql(Plan plan, Text text) {
        if (plan.getSqlCount() > 0) {
            text.heading("SQL that Rota runs, once for the cluster");
        }
        for (SqlStep step : plan.getSqlList()) {
            Lane lane = plan.getBatches(step.getBatch()).getLanes(0);
            text.line("batch " + (step.getBatch() + 1) + ", "
                    + TextWidth.printable(lane.getPhases(0) + " on " + lane.getNode()));
            step.getStatementsList().stream()
                    .flatMap(statement -> (statement + ";").lines())
                    .forEach(line -> text.line("     | " + TextWidth.printable(line)));
            step.getCitedList().forEach(cited -> text.paragraph(5, ReasonView.place(cited)));
        }
    }

    private static void byHand(Plan plan, boolean single, Text text) {
        if (plan.getManualCount() == 0) {
            return;
        }
        text.heading("By hand; the rollout waits until each is confirmed");
        for (ManualStep step : plan.getManualList()) {
            String when =
                    when(step.getWhen()) + (single ? "" : " of the hop to " + TextWidth.printable(step.getRelease()));
            text.line(TextWidth.printable(step.getId()) + ", " + when);
            text.paragraph(5, TextWidth.printable(step.getTitle()));
            step.getLinesList().forEach(line -> text.line("     | " + TextWidth.printable(line)));
            if (step.hasCited()) {
                text.paragraph(5, ReasonView.place(step.getCited()));
            }
        }
        plan.getManualList().stream()
                .map(step -> CONDITION.matcher(step.getTitle()))
                .filter(Matcher::find)
                .findFirst()
                .ifPresent(m -> text.paragraph(
                        2,
                        "Plan with --assume to leave out what does not concern this cluster: --assume " + m.group(1)
                                + "=" + otherThan(m.group(2))));
    }

    private static String otherThan(String value) {
        return switch (value) {
            case "yes" -> "no";
            case "no" -> "yes";
            default -> "other";
        };
    }

    private static String when(String when) {
        return switch (when) {
            case "after" -> "after the last node";
            case "stopped" -> "while all nodes are stopped";
            default -> "before the first node";
        };
    }

    private static void findings(Plan plan, Text text) {
        text.heading("Notes" + (plan.getFindingsCount() == 0 ? ": nothing was found in them" : ""));
        for (Citation citation : plan.getFindingsList()) {
            text.line(TextWidth.printable(citation.getKind()));
            ReasonView.cite(5, citation, text);
        }
    }

    private static String facts(Map<String, String> facts) {
        return new TreeMap<>(facts)
                .entrySet().stream()
                        .map(e -> TextWidth.printable(e.getKey() + "=" + e.getValue()))
                        .collect(Collectors.joining(", "));
    }

    /** What makes it stale. */
    private static void basis(Plan plan, Text text) {
        if (plan.getBasisCount() > 0) {
            text.heading("It goes stale when one of these changes");
            text.line("  the nodes, their versions and their places in the cluster");
            text.line("  the recipe " + TextWidth.printable(plan.getProduct()) + ", or an artifact on the way");
            if (plan.getDetectedCount() > 0) {
                text.line("  a detected fact");
            }
            new TreeMap<>(plan.getBasisMap()).keySet().forEach(what -> text.line("  " + TextWidth.printable(what)));
        }
    }

    private static Tone tone(String mode) {
        return mode.equals("soft") ? Tone.GOOD : Tone.WARN;
    }

    private static String estimate(long ms) {
        return ms == 0 ? "" : "about " + Units.elapsed(Duration.ofMillis(ms)) + ", without waiting for persons";
    }

    /** What a failure leads to. */
    private static String failure(Plan plan) {
        FailurePolicy p = plan.getFailure();
        String tries = p.getRetries() == 0
                ? ""
                : "up to " + p.getRetries() + (p.getRetries() == 1 ? " retry" : " retries") + " after "
                        + Units.setting(p.getBackoffMs()) + " and more, ";
        boolean stays = plan.getMode().equals("full-stop")
                && plan.getHopsCount() <= 1
                && p.getThen().startsWith("rollback");
        String then = stays
                ? "a person decides, since no node of a full stop goes back by itself"
                : switch (p.getThen()) {
                    case "rollback-node" -> "the node goes back and the rollout ends";
                    case "rollback-all" ->
                        "the node goes back, then every node upgraded before it, and the rollout ends";
                    default -> "a person decides";
                };
        return TurnsView.STOPS + ": " + tries + (tries.isEmpty() ? "" : "then ") + then + TurnsView.beside(plan);
    }

    private static String strategy(String mode, String strategy) {
        return switch (strategy) {
            case "" -> mode.equals("soft") ? "node by node, the service stays up" : "";
            case "stop-all" -> "stop-all: every node stops, all change, every node starts";
            case "shrink" -> "shrink: all nodes but one leave, the last one is upgraded, the others join it";
            default -> strategy;
        };
    }

    /** A full stop takes all nodes out. */
    private static String limits(List<Hop> hops, Plan plan) {
        if (hops.stream().noneMatch(hop -> hop.getMode().equals("soft"))) {
            return "";
        }
        if (plan.getModulesCount() > 0) {
            return "no node leaves service, one at a time is changed";
        }
        return TurnsView.bounds(plan);
    }

    private static String gate(Gate gate) {
        return "healthy for " + Units.setting(gate.getStableMs()) + ", may fail for " + Units.setting(gate.getRetryMs())
                + ", probed every " + Units.setting(gate.getEveryMs()) + ", first after "
                + Units.setting(gate.getWaitMs());
    }

    private static String planned(Plan plan) {
        String by = plan.getCreatedBy().isEmpty() ? "" : " by " + plan.getCreatedBy();
        return plan.hasCreatedAt() ? TimeFormat.full(plan.getCreatedAt()) + by : by.strip();
    }

    /** BACK: whether one can still go back when the batch is done; a coordinator from before does not say. */
    private static Table batches(Plan plan, Hop hop) {
        boolean back = plan.getBatchesList().stream()
                .anyMatch(batch -> !batch.getReversibility().isEmpty());
        Table table = back
                ? Table.of(
                        Column.right("#"),
                        Column.left("BATCH"),
                        Column.left("NODE"),
                        Column.right("ESTIMATE"),
                        Column.left("BACK"),
                        Column.folded("PHASES", 20))
                : Table.of(
                        Column.right("#"),
                        Column.left("BATCH"),
                        Column.left("NODE"),
                        Column.right("ESTIMATE"),
                        Column.folded("PHASES", 20));
        int number = hop.getFirstBatch();
        for (Batch batch : plan.getBatchesList().subList(number, number + hop.getBatches())) {
            number++;
            boolean first = true;
            for (Lane lane : batch.getLanesList()) {
                Cell title = first ? Cell.of(batch.getTitle()) : Cell.EMPTY;
                Cell estimate = Cell.of(
                        lane.getEstimateMs() == 0 ? "?" : Units.elapsed(Duration.ofMillis(lane.getEstimateMs())));
                Cell phases = Cell.of(String.join(" ", lane.getPhasesList()));
                Cell count = first ? Cell.of(number) : Cell.EMPTY;
                Cell node = Cell.of(lane.getNode());
                if (back) {
                    table.row(count, title, node, estimate, first ? back(batch) : Cell.EMPTY, phases);
                } else {
                    table.row(count, title, node, estimate, phases);
                }
                first = false;
            }
        }
        return table;
    }

    private static Cell back(Batch batch) {
        return switch (batch.getReversibility()) {
            case "reversible" -> Cell.of("yes");
            case "with-restore" -> Cell.of("restore", Tone.WARN);
            default -> Cell.of("no", Tone.WARN);
        };
    }

    /** {@code cluster (product)}. */
    public static String cluster(String cluster, String product) {
        return product.isEmpty() ? cluster : cluster + " (" + product + ")";
    }
}
