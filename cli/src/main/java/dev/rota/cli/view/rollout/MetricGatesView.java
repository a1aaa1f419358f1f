package dev.rota.cli.view.rollout;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.MetricOutcome;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;

/** Renders the values that a rollout's metric gates measured. */
final class MetricGatesView {
    private MetricGatesView() {}

    /** Nothing if no metric gate has ended. */
    static void add(Rollout rollout, Text text) {
        List<MetricOutcome> outcomes = MetricOutcome.of(rollout);
        if (outcomes.isEmpty()) {
            return;
        }
        Table table =
                Table.of(Column.left("NODE"), Column.left("GATE"), Column.left("RESULT"), Column.folded("VALUE", 20));
        outcomes.forEach(o ->
                table.row(Cell.of(o.node()), Cell.of(o.gate()), result(o), Cell.of(TextWidth.printable(o.value()))));
        text.heading("Metric gates").table(2, table);
    }

    private static Cell result(MetricOutcome o) {
        String result = TextWidth.printable(o.result());
        return o.passed() ? Cell.of(result) : Cell.of(result, o.skippedBy().isEmpty() ? Tone.BAD : Tone.WARN);
    }
}
