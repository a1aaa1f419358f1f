package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.ProgressBar;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import java.util.ArrayList;
import java.util.List;

/** Renders a running rollout on one screen: each node's phase and elapsed time, and any hold. */
public final class LiveView {
    private static final int FEWEST_NODES = 3;

    private LiveView() {}

    /**
     * The screen's lines.
     *
     * @param rows the terminal's height; nodes that do not fit are only counted, starting with waiting and finished ones
     * @param notice a line about the connection, or empty
     */
    public static List<String> lines(Rollout rollout, String notice, int rows, Page page) {
        List<String> lines = new ArrayList<>(WaitView.serviceDown(rollout.getServiceDown(), page));
        List<String> waits = WaitView.lines(rollout.getLongWaitsList(), rows / 2, page).stream()
                .limit(Math.max(1, rows / 2))
                .toList();
        int room = rows - lines.size() - waits.size();
        lines.add(title(rollout, page));
        lines.add(progress(rollout, page));
        lines.add("");
        List<NodeProgress> shown = busiest(
                rollout,
                Math.max(
                        FEWEST_NODES,
                        room - (rollout.hasBarred() ? 10 : 8) - Math.min(1, rollout.getAmendmentsCount())));
        lines.addAll(nodes(rollout, shown, page).lines(page));
        int hidden = rollout.getNodesCount() - shown.size();
        if (hidden > 0) {
            lines.add("and " + hidden + " more, waiting or done");
        }
        lines.addAll(waits);
        if (rollout.getAmendmentsCount() > 0) {
            String newest = RolloutFacts.amendment(rollout.getAmendments(rollout.getAmendmentsCount() - 1));
            lines.add(clipped("amended: " + newest, Tone.WARN, page));
        }
        if (rollout.hasHold()) {
            lines.add(clipped(
                    "held: " + rollout.getHold().getCode() + " "
                            + rollout.getHold().getSentence(),
                    Tone.WARN,
                    page));
        }
        if (rollout.hasBarred()) {
            TextWidth.wrap(ScheduleView.waits(rollout.getBarred(), page), page.width())
                    .forEach(line -> lines.add(page.paint(Tone.WARN, line)));
        }
        if (rollout.hasStalled()) {
            lines.add(clipped("STALLED " + RolloutView.stalled(rollout.getStalled(), page), Tone.BAD, page));
        }
        if (ScheduleView.neverFits(rollout)) {
            String why = TimeFormat.readable(rollout.getBinding().getAlarm(), page);
            lines.add(clipped("NEVER_FITS " + why, Tone.BAD, page));
        }
        if (!notice.isEmpty()) {
            lines.add(clipped(notice, Tone.BAD, page));
        }
        return lines;
    }

    private static String title(Rollout rollout, Page page) {
        String what = "rollout " + IdFormat.shown(rollout.getId()) + "  " + rollout.getCluster() + "  "
                + rollout.getDescription() + "  " + rollout.getMode();
        String state = TextWidth.orDash(RolloutFacts.state(rollout));
        return page.paint(
                        Tone.STRONG,
                        TextWidth.clip(TextWidth.printable(what), page.width() - TextWidth.width(state) - 2))
                + "  " + page.paint(Tone.of(state), state);
    }

    private static String progress(Rollout rollout, Page page) {
        return ProgressBar.of(rollout.getStepsDone(), rollout.getStepsTotal()) + "  steps " + rollout.getStepsDone()
                + "/" + rollout.getStepsTotal() + "  "
                + TimeFormat.took(rollout.getStartedAt(), rollout.getEndedAt(), page);
    }

    private static List<NodeProgress> busiest(Rollout rollout, int most) {
        if (rollout.getNodesCount() <= most) {
            return rollout.getNodesList();
        }
        List<NodeProgress> shown = new ArrayList<>(rollout.getNodesList().stream()
                .filter(node -> !idle(node))
                .limit(most)
                .toList());
        rollout.getNodesList().stream()
                .filter(LiveView::idle)
                .limit(most - shown.size())
                .forEach(shown::add);
        return shown;
    }

    private static boolean idle(NodeProgress node) {
        return List.of("waiting", "done", "skipped", "left out").contains(node.getState());
    }

    private static Table nodes(Rollout rollout, List<NodeProgress> nodes, Page page) {
        Table table = Table.of(
                Column.left("NODE"),
                Column.left("PHASE"),
                Column.right("FOR"),
                Column.left("SERVICE"),
                Column.cut("DETAIL", 12));
        for (NodeProgress node : nodes) {
            table.row(
                    Cell.of(node.getNode()),
                    Cell.state(RolloutFacts.state(rollout, node)
                            + (node.getAttempt() > 1 ? " #" + node.getAttempt() : "")),
                    Cell.of(idle(node) || !node.hasSince() ? "" : TimeFormat.age(node.getSince(), page)),
                    node.getOutOfService() ? Cell.of("out", Tone.WARN) : Cell.of("in"),
                    Cell.of(node.getDetail()));
        }
        return table;
    }

    private static String clipped(String text, Tone tone, Page page) {
        return page.paint(tone, TextWidth.clip(TextWidth.printable(text), page.width()));
    }
}
