package dev.rota.cli.view.calendar;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import java.time.Instant;
import java.util.List;

/** Renders active and upcoming freezes. */
public final class FreezesView {
    private FreezesView() {}

    public static String text(Calendar calendar, Page page) {
        Text text = new Text(page);
        GlobalPauseView.notice(calendar, text);
        return calendar.getFreezesCount() == 0
                ? text.line("No freezes. To add one: rota freezes add --to +2h --reason TEXT")
                        .toString()
                : text.table(0, table(calendar.getFreezesList(), WindowsView.now(calendar, page), page))
                        .line("")
                        .line("To remove one: rota freezes remove NAME")
                        .toString();
    }

    static Table table(List<Freeze> freezes, Instant now, Page page) {
        Table table = Table.of(
                Column.left("FREEZE"),
                Column.left("STATE"),
                Column.folded("FROM", 14),
                Column.folded("TO", 14),
                Column.folded("SCOPE", 8),
                Column.folded("REASON", 12),
                Column.left("BY"));
        freezes.forEach(freeze -> table.row(
                Cell.of(freeze.getName()),
                inForce(freeze, now) ? Cell.of("in force", Tone.WARN) : Cell.of("ahead"),
                Cell.of(TimeFormat.planned(freeze.getFrom(), page)),
                Cell.of(TimeFormat.planned(freeze.getTo(), page)),
                Cell.of(ScopeFormat.of(freeze.getScope())),
                Cell.of(freeze.getReason()),
                Cell.of(freeze.getBy())));
        return table;
    }

    /** Adds a one-line notice of an active freeze. */
    public static void notice(Freeze freeze, Text text) {
        text.paragraph(
                0,
                "Freeze " + TextWidth.printable(freeze.getName()) + " (" + ScopeFormat.of(freeze.getScope())
                        + ") until " + TimeFormat.planned(freeze.getTo(), text.page()) + ": "
                        + TextWidth.printable(freeze.getReason()));
    }

    private static boolean inForce(Freeze freeze, Instant now) {
        return !TimeFormat.instant(freeze.getFrom()).isAfter(now)
                && TimeFormat.instant(freeze.getTo()).isAfter(now);
    }

    /** Describes a new freeze: what it blocks and how to remove it. */
    public static String added(Freeze freeze, Page page) {
        Text text = facts(freeze, page);
        return text.field("blocks", stops(freeze))
                .field("to remove", "rota freezes remove " + freeze.getName())
                .toString();
    }

    public static String removed(Freeze freeze, Page page) {
        if (!TimeFormat.instant(freeze.getTo()).isAfter(page.now())) {
            return "Freeze " + TextWidth.orDash(freeze.getName()) + " was removed; it has ended.\n";
        }
        return facts(freeze, page)
                .heading("Removed. To add it again")
                .line("  " + CalendarCommandLines.add(freeze))
                .toString();
    }

    private static String stops(Freeze freeze) {
        return freeze.getScope().getOperationsCount() == 0
                ? "all new work except rollback, restore and repair"
                : "new work of these operations";
    }

    private static Text facts(Freeze freeze, Page page) {
        return new Text(page)
                .line(page.paint(Tone.STRONG, "freeze " + TextWidth.orDash(freeze.getName())))
                .field("from", TimeFormat.planned(freeze.getFrom(), page))
                .field("to", TimeFormat.planned(freeze.getTo(), page))
                .field("duration", Units.length(TimeFormat.between(freeze.getFrom(), freeze.getTo())))
                .field("scope", ScopeFormat.of(freeze.getScope()))
                .field("reason", freeze.getReason())
                .field("added", freeze.hasAt() ? TimeFormat.full(freeze.getAt()) + " by " + freeze.getBy() : "");
    }
}
