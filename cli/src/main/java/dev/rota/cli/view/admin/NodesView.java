package dev.rota.cli.view.admin;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.NodeList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a table of nodes, followed by their problems. */
public final class NodesView {
    private NodesView() {}

    public static String text(NodeList nodes, Page page) {
        if (nodes.getNodesList().isEmpty()) {
            return "No nodes.\n";
        }
        Table table = Table.of(
                Column.left("CLUSTER"),
                Column.left("NODE"),
                Column.left("ZONE"),
                Column.left("VERSION"),
                Column.left("SERVING"),
                Column.folded("AGENT", 8),
                Column.left("PHASE"),
                Column.right("MEMBERS"),
                Column.right("FREE"));
        nodes.getNodesList()
                .forEach(node -> table.row(
                        Cell.of(node.getCluster()),
                        Cell.of(node.getName() + place(node)),
                        Cell.of(node.getZone()),
                        Cell.of(node.getVersion()),
                        serving(node),
                        agent(node, page),
                        Cell.state(node.getPhase()),
                        Cell.of(node.getMembersCount() == 0 ? "" : Integer.toString(node.getMembersCount())),
                        Cell.of(node.getDiskFreeBytes() == 0 ? "" : Units.size(node.getDiskFreeBytes()))));
        Text text = new Text(page).table(0, table);
        if (nodes.getNodesList().stream().anyMatch(node -> !problems(node, page).isEmpty())) {
            text.heading("Problems");
        }
        nodes.getNodesList()
                .forEach(
                        node -> problems(node, page).forEach(problem -> text.field(node.getName(), problem, Tone.BAD)));
        if (nodes.getRecordedCount() > 0) {
            text.heading("Recorded");
            nodes.getRecordedList().forEach(text::item);
        }
        return text.toString();
    }

    private static String place(Node node) {
        String place = Stream.of(
                        node.getRole(),
                        node.getShard().isEmpty() ? "" : "shard " + node.getShard(),
                        node.getHost().isEmpty() ? "" : "on " + node.getHost())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return place.isEmpty() ? "" : " (" + place + ")";
    }

    /** A healthy node that a rollout has taken out does not serve. */
    private static Cell serving(Node node) {
        String status = node.getConnected() ? node.getStatus() : "unknown";
        // Such a node accepts clients, but is no part of the service.
        if (node.getApart()) {
            return Cell.of("apart", Tone.WARN);
        }
        return status.equals("stopped") || status.equals("unknown")
                ? Cell.of(status, Tone.WARN)
                : Cell.expected(node.getServing());
    }

    private static Cell agent(Node node, Page page) {
        if (node.getConnected()) {
            return Cell.of(node.getAgentVersion().isEmpty() ? "connected" : node.getAgentVersion());
        }
        String gone = node.hasLastSeen() ? "silent for " + TimeFormat.age(node.getLastSeen(), page) : "never seen";
        return Cell.of(gone, Tone.BAD);
    }

    private static List<String> problems(Node node, Page page) {
        List<String> all = new ArrayList<>();
        if (!node.getUnhealthyReason().isEmpty()) {
            all.add(node.getUnhealthyReason());
        }
        all.addAll(node.getProblemsList());
        String since = node.hasDriftSince() ? ", since " + TimeFormat.withAge(node.getDriftSince(), page) : "";
        node.getDriftList().forEach(d -> all.add("DRIFT: " + d + since));
        if (node.getStaleModulesCount() > 0) {
            all.add("STALE_MODULES: the files of " + String.join(", ", node.getStaleModulesList())
                    + " changed, but the node may still run the old code: rota nodes modules " + node.getName());
        }
        return all;
    }
}
