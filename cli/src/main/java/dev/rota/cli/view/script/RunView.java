package dev.rota.cli.view.script;

import dev.rota.cli.view.ProgressBar;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.rollout.HoldView;
import dev.rota.cli.view.rollout.LiveView;
import dev.rota.summary.RunSummary;
import dev.rota.wire.operator.v1.Run;
import dev.rota.wire.operator.v1.RunList;
import dev.rota.wire.operator.v1.RunProgress;
import java.util.ArrayList;
import java.util.List;

/** Renders the list of script runs, or one run with its steps. */
public final class RunView {
    /** Steps on a live screen: the one in progress, and some before and after it. */
    private static final int SHOWN = 7;

    private RunView() {}

    public static String list(RunList runs, Page page) {
        if (runs.getRunsCount() + runs.getStandingCount() == 0) {
            return "No runs. To start one: rota run FILE\n";
        }
        Text text = new Text(page);
        if (runs.getRunsCount() > 0) {
            list(runs, text, page);
        }
        if (runs.getStandingCount() > 0) {
            StandingScriptView.list(runs.getStandingList(), runs.getRunsCount() > 0 ? text.line("") : text, page);
        }
        return text.toString();
    }

    private static void list(RunList runs, Text text, Page page) {
        Table table = Table.of(
                Column.left("RUN"),
                Column.left("STATE"),
                Column.right("STEPS"),
                Column.left("WINDOW"),
                Column.folded("STARTED", 10),
                Column.right("DURATION"),
                Column.folded("BY", 6));
        runs.getRunsList()
                .forEach(run -> table.row(
                        Cell.of(run.getId()),
                        state(run),
                        Cell.of(run.getStepsDone() + "/" + run.getStepsTotal()),
                        Cell.of(run.getInWindow()),
                        Cell.of(TimeFormat.full(run.getStartedAt())),
                        Cell.of(TimeFormat.took(run.getStartedAt(), run.getEndedAt(), page)),
                        Cell.of(run.getBy())));
        unfinished(runs.getRunsList(), text.table(0, table));
    }

    /** Adds a notice for each waiting run, with the command that explains it. */
    public static void unfinished(List<Run> runs, Text text) {
        for (Run run : runs) {
            if (run.hasHold()) {
                text.line("")
                        .paragraph(
                                0,
                                run.getId() + " needs an operator: "
                                        + TimeFormat.readable(run.getHold().getSentence()))
                        .line("  rota why " + run.getId());
            } else if (run.hasBarred()) {
                ScheduleView.notice(run.getId(), run.getBarred(), text);
            }
        }
    }

    /** The full view of a run, including any hold. */
    public static String text(Run run, Page page) {
        Text text = new Text(page)
                .line(page.paint(Tone.STRONG, "run " + TextWidth.orDash(run.getId())) + " "
                        + page.paint(tone(run), outcome(run)))
                .field("window", run.getInWindow())
                .field("once for", run.getOnce())
                .field("by", run.getBy())
                .field("started", TimeFormat.full(run.getStartedAt()))
                .field("ended", run.hasEndedAt() ? TimeFormat.full(run.getEndedAt()) : "")
                .field("duration", TimeFormat.took(run.getStartedAt(), run.getEndedAt(), page))
                .field("steps", run.getStepsDone() + " of " + run.getStepsTotal() + " finished");
        if (run.hasBarred()) {
            text.field("waiting", TimeFormat.readable(run.getBarred().getSentence(), page), Tone.WARN)
                    .field(
                            "resumes",
                            run.getBarred().hasNext()
                                    ? TimeFormat.ahead(run.getBarred().getNext(), page)
                                    : "");
        }
        text.line("").table(0, steps(run.getStepsList(), page));
        if (run.getFailuresCount() > 0) {
            text.line("");
            run.getFailuresList().forEach(failure -> text.paragraph(0, TextWidth.printable(failure)));
            text.line("  rota why " + run.getId());
        }
        if (run.hasHold()) {
            text.line("");
            HoldView.add(run.getHold(), text);
        }
        return text.toString();
    }

    /** The state after a command, and how to follow the run. */
    public static String acknowledged(Run run, Page page) {
        return "run " + run.getId() + ": " + page.paint(tone(run), outcome(run)) + ", "
                + run.getStepsDone() + " of " + run.getStepsTotal() + " steps finished\n"
                + (run.hasBarred() ? "it " + waits(run, page) + "\n" : "")
                + "follow it with: rota run watch " + run.getId() + "\n";
    }

    /** One line that states a run's calendar wait and its expected end. */
    public static String waits(Run run, Page page) {
        return ScheduleView.waits(run.getBarred(), page);
    }

    /**
     * A live view: the steps around the one in progress, and its rollout.
     *
     * @param notice a line about the connection, empty for none
     * @param rows the terminal's height
     */
    public static List<String> screen(Run run, String notice, int rows, Page page) {
        List<String> lines = new ArrayList<>();
        lines.add(page.paint(Tone.STRONG, "run " + run.getId()) + "  " + page.paint(tone(run), run.getState()));
        lines.add(ProgressBar.of(run.getStepsDone(), run.getStepsTotal()) + "  steps " + run.getStepsDone() + "/"
                + run.getStepsTotal() + "  " + TimeFormat.took(run.getStartedAt(), run.getEndedAt(), page));
        if (run.hasBarred() && !run.hasRollout()) {
            lines.add(page.paint(Tone.WARN, TextWidth.clip(waits(run, page), page.width())));
        }
        lines.add("");
        int first = Math.max(0, Math.min(run.getStepsDone() - SHOWN / 2, run.getStepsCount() - SHOWN));
        int end = Math.min(run.getStepsCount(), first + SHOWN);
        lines.addAll(steps(run.getStepsList().subList(first, end), page).lines(page));
        if (run.hasRollout()) {
            lines.add("");
            lines.addAll(LiveView.lines(run.getRollout(), notice, rows - lines.size(), page));
        } else if (!notice.isEmpty()) {
            lines.add(page.paint(Tone.BAD, TextWidth.clip(notice, page.width())));
        }
        return lines;
    }

    private static Table steps(List<RunProgress> steps, Page page) {
        Table table = Table.of(
                Column.right("STEP"),
                Column.left("STATE"),
                Column.right("FOR"),
                Column.left("ROLLOUT"),
                Column.folded("TASK", 16),
                Column.folded("RESULT", 12));
        steps.forEach(step -> table.row(
                Cell.of(step.getNumber()),
                Cell.state(step.getState()),
                Cell.of(TimeFormat.took(step.getStartedAt(), step.getEndedAt(), page)),
                Cell.of(step.getRollout()),
                Cell.of((step.getInFinally() ? "finally: " : "") + step.getTitle()),
                Cell.of(result(step))));
        return table;
    }

    private static String result(RunProgress step) {
        String said = step.getSaid() + (step.getAttempt() > 1 ? " (attempt " + step.getAttempt() + ")" : "");
        return step.getUndo().isEmpty() ? said : (said.isEmpty() ? "" : said.strip() + "; ") + "undo " + step.getUndo();
    }

    /** The state, which must not read as a plain success if a step has failed. */
    private static String outcome(Run run) {
        return TextWidth.orDash(RunSummary.outcome(run));
    }

    private static Cell state(Run run) {
        return Cell.of(outcome(run), tone(run));
    }

    private static Tone tone(Run run) {
        if (RunSummary.succeededInPart(run)) {
            return Tone.WARN;
        }
        return run.getState().equals("stopped") ? Tone.BAD : Tone.of(run.getState());
    }
}
