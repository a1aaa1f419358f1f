package dev.rota.cli.view.rollout;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.Abbreviations;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Hold;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Renders a hold with its cause, evidence and allowed answers. */
public final class HoldView {
    /** The column at which {@link Text#field} starts a value. */
    private static final int VALUE_COLUMN = 15;

    /** The terminal width for which the first lines are budgeted. */
    private static final int LEAD_WIDTH = 100;

    /** The most lines that a cause may take before the next command. */
    private static final int CAUSE_LINES = 2;

    /** The content of the first lines: why work has stopped, and the answer to try first. */
    record Lead(String label, String cause, List<String> task, List<String> evidence, Optional<Answer> next) {}

    private HoldView() {}

    public static String text(Hold hold, Page page) {
        Text text = new Text(page);
        add(hold, text);
        return text.toString();
    }

    public static void add(Hold hold, Text text) {
        Page page = text.page();
        text.line(page.paint(Tone.WARN, "held: " + TextWidth.printable(hold.getCode())));
        List<String> evidence = addLead(
                new Lead(
                        "cause",
                        TimeFormat.readable(hold.getSentence()),
                        hold.getTaskList(),
                        hold.getEvidenceList(),
                        hold.getAnswersList().stream().findFirst()),
                text);
        text.field("since", hold.hasSince() ? TimeFormat.withAge(hold.getSince(), page) : "")
                .field("node", hold.getNode())
                .field("at fault", Abbreviations.names(hold.getFaultyList(), false))
                .field("phase", hold.getPhase());
        addEvidence(evidence, text);
        addOptions(hold.getAnswersList(), hold.getAnswersCount() > 0, false, text);
    }

    /**
     * Adds the cause, the task of a manual step, and the next command. After a one-line heading, the command is within
     * the first five lines at 100 columns.
     *
     * @return the evidence that is still to be shown
     */
    static List<String> addLead(Lead lead, Text text) {
        List<String> cause = folded(lead.cause(), text.page());
        boolean shortened = lead.next().isPresent() && cause.size() > CAUSE_LINES;
        text.field(lead.label(), shortened ? shortened(lead.cause(), CAUSE_LINES, " ...", text.page()) : lead.cause());
        List<String> evidence = lead.evidence();
        if (!lead.task().isEmpty()) {
            int room = CAUSE_LINES + 1 - Math.min(cause.size(), CAUSE_LINES);
            evidence = addTask(lead.task(), room, text) && lead.task().size() == evidence.size() ? List.of() : evidence;
        }
        lead.next().ifPresent(answer -> addNext(answer, text));
        if (shortened) {
            text.field("full cause", lead.cause());
        }
        return evidence;
    }

    /** Adds the text of the manual steps, and returns whether it is complete. Part of a statement is never shown as the whole. */
    private static boolean addTask(List<String> task, int room, Text text) {
        Page page = text.page();
        if (task.stream().mapToInt(line -> folded(line, page).size()).sum() > room) {
            text.field("to do", shortened(task.get(0), room, " ... (full text below)", page));
            return false;
        }
        for (int i = 0; i < task.size(); i++) {
            text.field(i == 0 ? "to do" : "", task.get(i));
        }
        return true;
    }

    private static void addNext(Answer answer, Text text) {
        Page page = text.page();
        text.line("  " + page.paint(Tone.FAINT, TextWidth.pad("next", VALUE_COLUMN - 3)) + " "
                        + page.paint(Tone.STRONG, command(answer)))
                .field("", answer.getEffect());
    }

    /** Truncates a value so that it fits in {@code lines} together with the mark, and appends the mark. */
    private static String shortened(String value, int lines, String mark, Page page) {
        String kept = value;
        while (folded(kept + mark, page).size() > lines) {
            int space = kept.lastIndexOf(' ');
            kept = kept.substring(0, space > 0 ? space : kept.offsetByCodePoints(kept.length(), -1));
        }
        return kept + mark;
    }

    /** A field's value as lines. A narrower terminal gets more lines rather than less text. */
    private static List<String> folded(String value, Page page) {
        return page.width() == Page.UNLIMITED
                ? List.of(value)
                : TextWidth.wrap(TextWidth.printable(value), Math.max(page.width(), LEAD_WIDTH) - VALUE_COLUMN);
    }

    private static String command(Answer answer) {
        return TextWidth.printable(answer.getCommand().isEmpty() ? answer.getName() : answer.getCommand());
    }

    /** Adds the evidence, oldest first, with a bar before each line. */
    static void addEvidence(List<String> evidence, Text text) {
        if (evidence.isEmpty()) {
            return;
        }
        text.line("evidence, oldest first:");
        Page page = text.page();
        evidence.stream()
                .flatMap(String::lines)
                .map(TextWidth::printable)
                .flatMap(line -> page.width() == Page.UNLIMITED
                        ? Stream.of(line)
                        : TextWidth.wrap(line, page.width() - 4).stream())
                .forEach(line -> text.line(("  | " + line).stripTrailing()));
    }

    /**
     * Adds the allowed answers. Commands are never wrapped, so that they can be copied.
     *
     * @param firstShown whether the first one is already shown as the next command
     * @param all whether to include the remedies that are not among the best three
     */
    static void addOptions(List<Answer> answers, boolean firstShown, boolean all, Text text) {
        List<Answer> others = firstShown ? answers.subList(1, answers.size()) : answers;
        List<Answer> options = others.stream()
                .filter(answer -> all || !answer.getRemedy().getSecondary())
                .toList();
        if (!options.isEmpty()) {
            text.line(firstShown ? "other options:" : "options:");
        }
        for (Answer answer : options) {
            text.line("  " + text.page().paint(Tone.STRONG, command(answer))).paragraph(6, answer.getEffect());
        }
        List<String> hidden = others.stream()
                .filter(answer -> !options.contains(answer))
                .map(Answer::getName)
                .toList();
        if (!hidden.isEmpty()) {
            text.paragraph(
                    0,
                    "also possible: " + String.join(", ", hidden) + " (see 'rota why' or 'rota recover' with --all)");
        }
    }
}
