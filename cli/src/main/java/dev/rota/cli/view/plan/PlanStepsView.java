package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.SqlStep;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Renders a plan's SQL steps and manual steps. */
final class PlanStepsView {
    private static final int SUMMARY_LINES = 5;

    private PlanStepsView() {}

    static void add(Plan plan, Text text, boolean complete) {
        if (plan.getSqlCount() > 0) {
            text.heading("SQL that Rota runs, once for the cluster");
        }
        for (SqlStep step : plan.getSqlList()) {
            Lane lane = plan.getBatches(step.getBatch()).getLanes(0);
            text.item(lane.getPhases(0) + " on " + lane.getNode() + source(step.getCitedList()));
            code(
                    step.getStatementsList().stream()
                            .flatMap(statement -> (statement + ";").lines())
                            .toList(),
                    text,
                    complete);
        }
        if (plan.getManualCount() > 0) {
            text.heading("Manual steps (the rollout waits until each is confirmed)");
            plan.getManualList().forEach(step -> manual(step, plan.getHopsCount() > 1, text, complete));
            assumeHint(plan, text);
        }
    }

    private static void manual(ManualStep step, boolean severalHops, Text text, boolean complete) {
        text.item(step.getId() + ", " + PlanSummary.when(step.getWhen())
                + (severalHops ? " of the hop to " + step.getRelease() : "") + ": " + step.getTitle()
                + source(step.hasCited() ? List.of(step.getCited()) : List.of()));
        code(step.getLinesList(), text, complete);
    }

    private static String source(List<Citation> citations) {
        return citations.isEmpty()
                ? ""
                : citations.stream().map(ReasonView::place).collect(Collectors.joining(", ", " (", ")"));
    }

    private static void code(List<String> lines, Text text, boolean complete) {
        int shown = Abbreviations.shown(lines.size(), SUMMARY_LINES, complete);
        lines.subList(0, shown).forEach(line -> text.line(("    | " + TextWidth.printable(line)).stripTrailing()));
        Abbreviations.addOmitted(4, lines.size() - shown, "lines", text);
    }

    private static void assumeHint(Plan plan, Text text) {
        plan.getManualList().stream()
                .flatMap(step -> new TreeMap<>(step.getOnlyMap()).entrySet().stream())
                .filter(only -> !plan.containsDetected(only.getKey()))
                .findFirst()
                .ifPresent(only -> text.paragraph(
                        2,
                        "To omit a step that does not apply, plan with --assume " + only.getKey() + "="
                                + otherThan(only.getValue())));
    }

    private static String otherThan(String value) {
        return switch (value) {
            case "yes" -> "no";
            case "no" -> "yes";
            case "several" -> "one";
            default -> "other";
        };
    }
}
