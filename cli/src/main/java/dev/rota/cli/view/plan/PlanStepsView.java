package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.Abbreviations;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.SqlStep;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renders a plan's SQL steps and manual steps. */
public final class PlanStepsView {
    private static final int SUMMARY_LINES = 5;
    private static final Pattern SQL = Pattern.compile("run \\d+ SQL statement");

    private PlanStepsView() {}

    /** One manual step in full, to stand above the question whether it is done. */
    public static String due(ManualStep step, Page page) {
        Text text = new Text(page)
                .line(page.paint(Tone.STRONG, "Manual step " + step.getId() + TextWidth.printable(source(step))))
                .paragraph(2, topic(step));
        for (String line : step.getLinesList()) {
            // Code is never wrapped, so that it can be copied.
            if (line.startsWith(" ") || SQL.matcher(step.getTitle()).lookingAt()) {
                text.line(("    " + TextWidth.printable(line)).stripTrailing());
            } else {
                text.paragraph(4, line);
            }
        }
        return text.toString();
    }

    /** The title without the sentence that it quotes from the step's text. */
    private static String topic(ManualStep step) {
        String title = step.getTitle();
        String text = String.join(" ", step.getLinesList()).replaceAll(" \\(https?://\\S+\\)", "");
        int conditions = title.contains(" [only ") ? title.indexOf(" [only ") : title.length();
        for (int at = title.indexOf(": "); at > 0 && at < conditions; at = title.indexOf(": ", at + 1)) {
            if (text.contains(title.substring(at + 2, conditions).replaceAll("^\\.\\.\\. | \\.\\.\\.$", ""))) {
                return title.substring(0, at) + title.substring(conditions);
            }
        }
        return title;
    }

    /** With {@code asked}, the operator will see each manual step when it is due, so only those that need preparation are listed. */
    static void add(Plan plan, Text text, boolean complete, boolean asked) {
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
            List<ManualStep> first = plan.getManualList().stream()
                    .filter(step -> asked && !complete && isFirst(step, plan))
                    .toList();
            if (!first.isEmpty()) {
                text.item(first.stream().map(ManualStep::getId).collect(Collectors.joining(", "))
                        + ": shown next, before any node is changed");
            }
            plan.getManualList().stream()
                    .filter(step -> !first.contains(step))
                    .forEach(step -> manual(step, plan.getHopsCount() > 1, text, complete));
            assumeHint(plan, text);
        }
    }

    /** Whether the step is due as soon as the plan is applied, and no assumption could omit it. */
    private static boolean isFirst(ManualStep step, Plan plan) {
        return step.getWhen().equals("before-start")
                && step.getOnlyCount() == 0
                && !plan.hasBinding()
                && (plan.getHopsCount() < 2
                        || step.getRelease().equals(plan.getHops(0).getTo()));
    }

    private static void manual(ManualStep step, boolean severalHops, Text text, boolean complete) {
        text.item(step.getId() + ", " + PlanSummary.when(step.getWhen())
                + (severalHops ? " of the hop to " + step.getRelease() : "") + ": " + step.getTitle()
                + source(step));
        code(step.getLinesList(), text, complete);
    }

    private static String source(ManualStep step) {
        return source(step.hasCited() ? List.of(step.getCited()) : List.of());
    }

    private static String source(List<Citation> citations) {
        return citations.isEmpty()
                ? ""
                : citations.stream().map(PlanSummary::place).collect(Collectors.joining(", ", " (", ")"));
    }

    private static void code(List<String> lines, Text text, boolean complete) {
        int shown = Abbreviations.shown(lines.size(), SUMMARY_LINES, complete);
        lines.subList(0, shown).forEach(line -> text.line(("    | " + TextWidth.printable(line)).stripTrailing()));
        Abbreviations.omitted(lines.size() - shown, "lines").forEach(notice -> text.paragraph(4, notice));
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
