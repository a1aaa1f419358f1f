package dev.rota.cli.view.plan;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.summary.Durations;
import dev.rota.summary.PlanSummary;
import dev.rota.summary.RollbackStatement;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Gate;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.Limit;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders what {@code --explain} adds to a plan's summary. */
final class PlanDetailsView {
    private PlanDetailsView() {}

    static void add(Plan plan, Text text) {
        text.heading("Settings").field("gate", gate(plan.getGate()));
        MonitoringView.add(plan.getOversight(), text);
        text.field("parallel", TurnsView.parallelFailure(plan))
                .field("detected", facts(plan.getDetectedMap()))
                .field("recipe", plan.getRecipeDigest())
                .field("planned", planned(plan));
        ScheduleView.addForecast("Schedule, if it is applied now", plan.getBinding(), text);
        List<Hop> hops = plan.getHopsList();
        for (int i = 0; i < hops.size(); i++) {
            Hop hop = hops.get(i);
            text.heading(
                    hops.size() == 1
                            ? "Procedure"
                            : "Hop " + (i + 1) + " of " + hops.size() + ": " + hop.getFrom() + " -> " + hop.getTo());
            hop(plan, hop, text);
        }
        findings(plan, text);
        basis(plan, text);
        limits(plan, text);
    }

    private static void hop(Plan plan, Hop hop, Text text) {
        text.field("strategy", strategy(hop.getMode(), hop.getStrategy()))
                .field("estimate", hop.getEstimateMs() == 0 ? "" : Durations.about(hop.getEstimateMs()))
                .field("artifact", hop.getArtifactSha256())
                .field("migrations", plan.getHopsCount() > 1 ? String.join(" ", hop.getMigrationsList()) : "");
        text.heading("Rules (>> marks the one that decided the mode)");
        hop.getReasonsList().forEach(reason -> ReasonView.add(reason, text));
        if (hop.getBatches() > 0) {
            text.heading("Batches, in order").table(2, batches(plan, hop));
            TurnsView.addOrder(plan, hop, text);
        }
        boolean recovers = RollbackStatement.recovers(plan);
        notes(recovers ? "What is kept" : "Rollback options", hop, true, text);
        notes(recovers ? "What is lost" : "Rollback limits", hop, false, text);
    }

    private static void notes(String heading, Hop hop, boolean possible, Text text) {
        List<Undo> notes = hop.getUndoList().stream()
                .filter(undo -> undo.getPossible() == possible)
                .toList();
        if (!notes.isEmpty()) {
            text.heading(heading);
        }
        for (Undo undo : notes) {
            text.item(undo.getSentence());
            if (undo.hasCited()) {
                ReasonView.cite(4, undo.getCited(), text);
            }
        }
    }

    private static void limits(Plan plan, Text text) {
        if (plan.getLimitsCount() == 0) {
            return;
        }
        Table table = Table.of(
                Column.folded("LIMIT", 16),
                Column.right("VALUE"),
                Column.left("SOURCE"),
                Column.folded("WHEN EXCEEDED", 20));
        for (Limit limit : plan.getLimitsList()) {
            table.row(
                    Cell.of(TextWidth.printable(limit.getName())),
                    Cell.of(limit.getValue()),
                    Cell.of(limit.getSource()),
                    Cell.of(TextWidth.printable(limit.getThen())));
        }
        text.heading("Time-outs and limits").table(2, table);
    }

    private static void findings(Plan plan, Text text) {
        text.heading("Release notes" + (plan.getFindingsCount() == 0 ? ": no findings" : ""));
        for (Citation citation : plan.getFindingsList()) {
            text.line(TextWidth.printable(citation.getKind()));
            ReasonView.cite(5, citation, text);
        }
    }

    static String facts(Map<String, String> facts) {
        return new TreeMap<>(facts)
                .entrySet().stream()
                        .map(e -> TextWidth.printable(e.getKey() + "=" + e.getValue()))
                        .collect(Collectors.joining(", "));
    }

    private static void basis(Plan plan, Text text) {
        if (plan.getBasisCount() > 0) {
            text.heading("The plan becomes stale if one of these changes");
            text.line("  the nodes, their versions and their roles in the cluster");
            text.line("  the recipe " + TextWidth.printable(plan.getProduct()) + ", or an artifact on the path");
            if (plan.getDetectedCount() > 0) {
                text.line("  a detected fact");
            }
            new TreeMap<>(plan.getBasisMap()).keySet().forEach(what -> text.line("  " + TextWidth.printable(what)));
        }
    }

    private static String strategy(String mode, String strategy) {
        return switch (strategy) {
            case "" -> mode.equals("soft") ? "node by node, the service stays up" : "";
            case "stop-all" -> "stop-all: stop all nodes, change them, then start them";
            case "shrink" -> "shrink: all nodes but one leave, the last one is upgraded, the others join it";
            default -> strategy;
        };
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

    /** ROLLBACK: whether a rollback is possible after the batch. */
    private static Table batches(Plan plan, Hop hop) {
        Table table = Table.of(
                Column.right("#"),
                Column.left("BATCH"),
                Column.left("NODE"),
                Column.right("ESTIMATE"),
                Column.left("ROLLBACK"),
                Column.folded("PHASES", 20));
        int number = hop.getFirstBatch();
        for (Batch batch : PlanSummary.batches(plan, hop)) {
            number++;
            boolean first = true;
            for (Lane lane : batch.getLanesList()) {
                Cell title = first ? Cell.of(batch.getTitle()) : Cell.EMPTY;
                Cell estimate = Cell.of(
                        lane.getEstimateMs() == 0 ? "?" : Units.elapsed(Duration.ofMillis(lane.getEstimateMs())));
                Cell phases = Cell.of(String.join(" ", lane.getPhasesList()));
                Cell count = first ? Cell.of(number) : Cell.EMPTY;
                Cell node = Cell.of(lane.getNode());
                table.row(count, title, node, estimate, first ? back(batch) : Cell.EMPTY, phases);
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
}
