package dev.rota.cli.view.admin;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Coordinator;
import dev.rota.wire.operator.v1.CoordinatorList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders a table of coordinators, followed by their problems. */
public final class CoordinatorsView {
    /** The warning above output that no majority has confirmed. */
    static final String OLD = "There is no leader, or no majority confirms it: this information may be stale.";

    private CoordinatorsView() {}

    public static String text(CoordinatorList list, Page page) {
        Text text = new Text(page);
        if (list.getMayBeOld()) {
            text.line(page.paint(Tone.BAD, OLD)).line("");
        }
        Table table = Table.of(
                Column.left("COORDINATOR"),
                Column.left("ROLE"),
                Column.left("CONNECTED"),
                Column.right("BEHIND"),
                Column.folded("ADDRESS", 12));
        for (Coordinator c : list.getCoordinatorsList()) {
            table.row(
                    Cell.of(c.getName()),
                    Cell.of(c.getRole()),
                    Cell.expected(c.getConnected()),
                    Cell.of(c.hasBehind() ? Long.toString(c.getBehind()) : ""),
                    Cell.of(c.getAddress()));
        }
        text.table(0, table).line("");
        text.field(
                "leader",
                list.getLeaderName().isEmpty() ? "none" : list.getLeaderName(),
                list.getLeaderName().isEmpty() ? Tone.BAD : Tone.PLAIN);
        text.field("journal", "term " + list.getTerm() + ", index " + list.getCommittedIndex() + featureLevel(list));
        text.field("reported by", TextWidth.orDash(list.getCoordinator()));
        if (list.getLeaderName().isEmpty() && lacksMajority(list)) {
            text.field(
                    "next",
                    "start a majority of the coordinators; if it is lost for good, stop the survivors and run"
                            + " 'rota-coordinator recover' on one");
        }
        return problems(text, list.getCoordinatorsList()).toString();
    }

    private static boolean lacksMajority(CoordinatorList list) {
        List<Coordinator> voters = list.getCoordinatorsList().stream()
                .filter(c -> !c.getRole().equals("learner"))
                .toList();
        long connected = voters.stream().filter(Coordinator::getConnected).count();
        return !voters.isEmpty() && 2 * connected <= voters.size();
    }

    /** The committed level, and the coordinators that keep it from being raised. */
    private static String featureLevel(CoordinatorList list) {
        if (!list.hasFeatureLevel()) {
            return "";
        }
        int highest = list.getCoordinatorsList().stream()
                .mapToInt(Coordinator::getSupportedFeatureLevel)
                .max()
                .orElse(0);
        String lacking = list.getCoordinatorsList().stream()
                .filter(c -> c.getSupportedFeatureLevel() < highest)
                .map(Coordinator::getName)
                .collect(Collectors.joining(", "));
        return ", feature level " + list.getFeatureLevel()
                + (highest > list.getFeatureLevel() && !lacking.isEmpty()
                        ? " (level " + highest + " waits for " + lacking + ")"
                        : "");
    }

    /** Adds the coordinators' problems under their own heading. */
    static Text problems(Text text, List<Coordinator> coordinators) {
        List<Coordinator> differ = coordinators.stream()
                .filter(c -> c.hasClustersAgree() && !c.getClustersAgree())
                .toList();
        if (!differ.isEmpty()) {
            text.heading("Problems");
            differ.forEach(c -> text.field(
                    c.getName(),
                    "its configured clusters differ from the active ones and would take effect if it became leader:"
                            + " make the configuration files match",
                    Tone.BAD));
        }
        return text;
    }

    /** The coordinators in one line: {@code c1, c2 (5 behind), c3 (not connected)}. */
    static String brief(List<Coordinator> coordinators) {
        return coordinators.stream().map(c -> c.getName() + note(c)).collect(Collectors.joining(", "));
    }

    private static String note(Coordinator c) {
        if (!c.getConnected()) {
            return " (not connected)";
        }
        String learner = c.getRole().equals("learner") ? "learner" : "";
        String behind = c.hasBehind() && c.getBehind() > 0 ? c.getBehind() + " behind" : "";
        String both = learner.isEmpty() || behind.isEmpty() ? learner + behind : learner + ", " + behind;
        return both.isEmpty() ? "" : " (" + both + ")";
    }
}
