package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Renders planned operating system updates, listing each distinct change once. */
final class PackagesView {
    private PackagesView() {}

    private record Change(String name, String before, String after) implements Comparable<Change> {
        @Override
        public int compareTo(Change other) {
            int byName = name.compareTo(other.name);
            int byBefore = byName == 0 ? before.compareTo(other.before) : byName;
            return byBefore == 0 ? after.compareTo(other.after) : byBefore;
        }
    }

    /** What a plan updates; nothing of any other plan. */
    static void add(Plan plan, Text text) {
        if (plan.getReboot().isEmpty()) {
            return;
        }
        text.field("updates", plan.getSecurityOnly() ? "security only" : "all")
                .field("reboot", plan.getReboot().replace('-', ' '));
        if (plan.getPackagesCount() == 0) {
            return;
        }
        Map<Change, List<String>> nodes = new TreeMap<>();
        for (PlannedModule p : plan.getPackagesList()) {
            nodes.computeIfAbsent(new Change(p.getName(), p.getBefore(), p.getAfter()), c -> new ArrayList<>())
                    .add(p.getNode());
        }
        Table table = Table.of(
                Column.left("PACKAGE"), Column.left("INSTALLED"), Column.left("WILL BE"), Column.folded("NODES", 12));
        nodes.forEach((c, on) -> table.row(
                Cell.of(c.name()),
                Cell.of(c.before().isEmpty() ? "-" : c.before()),
                Cell.of(c.after()),
                Cell.of(String.join(", ", on))));
        text.heading("Packages that are installed").table(2, table);
    }
}
