package dev.rota.cli.view.rollout;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.util.TreeMap;

/** Renders the values that a rollout's metric gates measured. */
final class MetricGatesView {
    private static final String VALUE = "metric.";

    private MetricGatesView() {}

    /** Nothing if no metric gate has ended. */
    static void add(Rollout rollout, Text text) {
        Table table =
                Table.of(Column.left("NODE"), Column.left("GATE"), Column.left("RESULT"), Column.folded("VALUE", 20));
        boolean any = false;
        for (NodeProgress node : rollout.getNodesList()) {
            for (StepRecord gate : node.getGatesList()) {
                for (var fact : new TreeMap<>(gate.getFactsMap()).entrySet()) {
                    if (fact.getKey().startsWith(VALUE)) {
                        String name = fact.getKey().substring(VALUE.length());
                        table.row(
                                Cell.of(node.getNode()),
                                Cell.of(name),
                                result(gate, name),
                                Cell.of(TextWidth.printable(fact.getValue())));
                        any = true;
                    }
                }
            }
        }
        if (any) {
            text.heading("Metric gates").table(2, table);
        }
    }

    private static Cell result(StepRecord gate, String name) {
        if (gate.getFactsOrDefault("result." + name, "").equals("passed")) {
            return Cell.of("passed");
        }
        return gate.containsFacts("skipped")
                ? Cell.of("failed, skipped by " + TextWidth.printable(gate.getFactsOrThrow("skipped")), Tone.WARN)
                : Cell.of("failed", Tone.BAD);
    }
}
