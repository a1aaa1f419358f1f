package dev.rota.cli.view.calendar;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Standstill;
import java.util.List;

/** Renders the global pause and where each active rollout will stop. */
public final class GlobalPauseView {
    private GlobalPauseView() {}

    /**
     * Renders the global pause, if any.
     *
     * @param rollouts the active rollouts
     */
    public static String text(Calendar calendar, List<Rollout> rollouts, Page page) {
        Text text = new Text(page);
        if (!calendar.hasStandstill()) {
            text.line("No global pause is active. To pause all rollouts: rota hold --all REASON");
        } else {
            Standstill standstill = calendar.getStandstill();
            text.line(page.paint(Tone.WARN, "all rollouts are paused"))
                    .field("reason", standstill.getReason())
                    .field("by", standstill.getBy())
                    .field("since", standstill.hasAt() ? TimeFormat.withAge(standstill.getAt(), page) : "")
                    .field("to resume", "rota hold --release");
        }
        if (!rollouts.isEmpty()) {
            text.heading("Rollouts").table(2, rollouts(rollouts, calendar.hasStandstill()));
        }
        return text.toString();
    }

    private static Table rollouts(List<Rollout> rollouts, boolean held) {
        Table table = held
                ? Table.of(
                        Column.left("CLUSTER"),
                        Column.left("ROLLOUT"),
                        Column.left("STATE"),
                        Column.folded("PROGRESS", 16))
                : Table.of(Column.left("CLUSTER"), Column.left("ROLLOUT"), Column.left("STATE"));
        for (Rollout rollout : rollouts) {
            Cell cluster = Cell.of(rollout.getCluster());
            Cell id = Cell.of(IdFormat.shown(rollout.getId()));
            Cell state = Cell.state(rollout.getState());
            if (held) {
                table.row(cluster, id, state, Cell.of(where(rollout)));
            } else {
                table.row(cluster, id, state);
            }
        }
        return table;
    }

    private static String where(Rollout rollout) {
        return rollout.getStopsAfter().isEmpty()
                ? "stopped"
                : "stops after " + TextWidth.printable(rollout.getStopsAfter());
    }

    /** Adds a notice of the global pause, if any, at the top of a calendar view. */
    static void notice(Calendar calendar, Text text) {
        if (calendar.hasStandstill()) {
            notice(calendar.getStandstill(), text);
            text.line("");
        }
    }

    public static void notice(Standstill standstill, Text text) {
        text.line(text.page().paint(Tone.BAD, "ALL_HELD"))
                .paragraph(
                        2,
                        "all rollouts were paused by " + TextWidth.orDash(standstill.getBy()) + ": "
                                + TextWidth.printable(standstill.getReason())
                                + "; to resume: rota hold --release");
    }
}
