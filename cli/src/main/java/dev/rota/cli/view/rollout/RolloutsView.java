package dev.rota.cli.view.rollout;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.calendar.ScheduleView;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.summary.RolloutFacts;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutList;

/** Renders a table of rollouts. */
public final class RolloutsView {
    private RolloutsView() {}

    public static String text(RolloutList rollouts, Page page) {
        if (rollouts.getRolloutsList().isEmpty()) {
            return "No rollouts.\n";
        }
        Table table = Table.of(
                Column.left("ROLLOUT"),
                Column.left("CLUSTER"),
                Column.folded("OPERATION", 12),
                Column.left("MODE"),
                Column.left("STATE"),
                Column.folded("STARTED", 10),
                Column.folded("BY", 8),
                Column.right("DURATION"));
        rollouts.getRolloutsList()
                .forEach(rollout -> table.row(
                        Cell.of(IdFormat.shown(rollout.getId())),
                        Cell.of(rollout.getCluster()),
                        Cell.of(rollout.getDescription()),
                        Cell.of(rollout.getMode()),
                        Cell.state(RolloutFacts.state(rollout)),
                        Cell.of(rollout.hasStartedAt() ? TimeFormat.full(rollout.getStartedAt()) : ""),
                        Cell.of(rollout.getStartedBy()),
                        Cell.of(TimeFormat.took(rollout.getStartedAt(), rollout.getEndedAt(), page))));
        Text text = new Text(page).table(0, table);
        rollouts.getRolloutsList().stream()
                .filter(Rollout::hasBarred)
                .forEach(rollout -> ScheduleView.notice(rollout.getId(), rollout.getBarred(), text));
        return text.toString();
    }
}
