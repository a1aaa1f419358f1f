package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.wire.operator.v1.PlannedModule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The packages or modules that a plan changes, with one row for all nodes that have the same change. Removals come first. */
final class ChangeTable {
    private static final int SUMMARY_ROWS = 12;

    private ChangeTable() {}

    /** One row, with versions as they are shown. */
    record Change(String name, String before, String after) {}

    static void add(
            String noun,
            List<PlannedModule> planned,
            Function<PlannedModule, Change> row,
            Text text,
            boolean complete) {
        Map<Change, List<String>> nodes =
                new TreeMap<>(Comparator.comparing((Change c) -> !c.after().equals("removed"))
                        .thenComparing(Change::name)
                        .thenComparing(Change::before)
                        .thenComparing(Change::after));
        planned.forEach(
                p -> nodes.computeIfAbsent(row.apply(p), c -> new ArrayList<>()).add(p.getNode()));
        Table table = Table.of(
                Column.left(noun.toUpperCase(Locale.ROOT)),
                Column.left("FROM"),
                Column.left("TO"),
                Column.folded("NODES", 12));
        int shown = Abbreviations.shown(nodes.size(), SUMMARY_ROWS, complete);
        nodes.entrySet().stream()
                .limit(shown)
                .forEach(e -> table.row(
                        Cell.of(e.getKey().name()),
                        Cell.of(e.getKey().before()),
                        Cell.of(e.getKey().after()),
                        Cell.of(Abbreviations.names(e.getValue(), complete))));
        text.line("").table(2, table);
        Abbreviations.addOmitted(2, nodes.size() - shown, noun + "s", text);
    }
}
