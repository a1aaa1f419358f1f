package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.plan.RequirementsView;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Renders the cause, duration and evidence of a wait, and the commands that resolve it. */
public final class ExplanationView {
    /** The height of a 24-line terminal, less the prompt. */
    static final int SCREEN = 23;

    /** The minimum number of evidence lines, however long the rest is. */
    private static final int FEWEST = 4;

    /** States whose text is only about future events and quotes no product output. */
    private static final Set<String> AHEAD = Set.of("waiting", "planned");

    /** States that only an operator can end. */
    private static final Set<String> STOPPED = Set.of("held", "paused");

    private ExplanationView() {}

    /**
     * Renders the explanation.
     *
     * @param rollout the explained rollout, if it waits for the calendar
     * @param all whether to show all evidence, however long
     */
    public static String text(Explanation explanation, Rollout rollout, Page page, boolean all) {
        boolean ahead = AHEAD.contains(explanation.getState());
        String code = explanation.getCode().isEmpty() ? "" : " (" + TextWidth.printable(explanation.getCode()) + ")";
        Text head = new Text(page)
                .indented(0, WaitView.serviceDown(explanation.getServiceDown(), page))
                .line(page.paint(Tone.STRONG, IdFormat.shown(explanation.getSubject())) + ": "
                        + page.paint(Tone.of(explanation.getState()), TextWidth.orDash(explanation.getState()))
                        + code);
        List<Answer> allowed = explanation.getAnswersList();
        Optional<Answer> next = allowed.stream().findFirst().filter(first -> resolves(first, explanation));
        List<String> remaining = HoldView.addLead(
                new HoldView.Lead(
                        isCause(explanation) ? "cause" : "waits for",
                        waitsFor(explanation, ahead, page),
                        explanation.getTaskList(),
                        explanation.getEvidenceList(),
                        next),
                head);
        head.field("since", explanation.hasSince() ? TimeFormat.withAge(explanation.getSince(), page) : "")
                .field("node", explanation.getNode())
                .field("phase", explanation.getPhase());
        head.indented(0, WaitView.lines(explanation.getLongWaitsList(), all ? Integer.MAX_VALUE : SCREEN / 2, page));
        ScheduleView.explain(rollout, head);
        RequirementsView.addOpen(
                explanation.getRequirementsList(),
                r -> explanation.getState().equals("waiting") && r.getCode().equals(explanation.getCode()),
                head);
        RequirementsView.addMet(explanation.getRequirementsList(), head);
        Text answers = new Text(page);
        HoldView.addOptions(allowed, next.isPresent(), all, answers);
        Text whole = new Text(page);
        HoldView.addEvidence(
                remaining.stream()
                        .map(line -> ahead ? TimeFormat.readable(line, page) : line)
                        .toList(),
                whole);
        int room = SCREEN - head.lines().size() - answers.lines().size();
        List<String> evidence = all ? whole.lines() : cut(whole.lines(), Math.max(FEWEST, room));
        return head.indented(0, evidence).indented(0, answers.lines()).toString();
    }

    /** Whether an answer is the next thing to do, rather than a way to interrupt work that continues by itself. */
    private static boolean resolves(Answer answer, Explanation explanation) {
        String state = explanation.getState();
        return switch (answer.getName()) {
            case "pause" -> false;
            case "abort", "resume" -> STOPPED.contains(state);
            default -> !state.equals("waiting") || isCause(explanation);
        };
    }

    /** Whether the text states a cause, rather than naming an event that is awaited. */
    private static boolean isCause(Explanation explanation) {
        return STOPPED.contains(explanation.getState())
                || !explanation.getCause().isEmpty();
    }

    private static String waitsFor(Explanation explanation, boolean ahead, Page page) {
        String what = explanation.getCause().isEmpty() ? explanation.getWaitingFor() : explanation.getCause();
        if (what.isEmpty()) {
            return "nothing";
        }
        return ahead ? TimeFormat.readable(what, page) : TimeFormat.readable(what);
    }

    /** Elides the middle, since the first lines say what failed and the last ones say why. */
    private static List<String> cut(List<String> lines, int most) {
        if (lines.size() <= most) {
            return lines;
        }
        int first = Math.min(3, most - 2);
        int last = most - first - 1;
        List<String> some = new ArrayList<>(lines.subList(0, first));
        some.add("  | (" + (lines.size() - first - last) + " more lines; --all shows them)");
        some.addAll(lines.subList(lines.size() - last, lines.size()));
        return some;
    }
}
