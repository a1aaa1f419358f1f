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
import dev.rota.summary.RecurrenceFormat;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.Window;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.Duration;
import java.time.Instant;

/** Renders the list of windows, or one window with its next openings. */
public final class WindowsView {
    private WindowsView() {}

    public static String text(Calendar calendar, Page page) {
        Text text = new Text(page);
        GlobalPauseView.notice(calendar, text);
        Instant now = now(calendar, page);
        if (calendar.getWindowsCount() == 0) {
            text.line("No windows: plans start as soon as they are applied. To add one: rota windows add");
        } else {
            text.table(0, windows(calendar, now));
        }
        calendar.getWindowsList().stream()
                .filter(window -> !window.getProblem().isEmpty())
                .forEach(window -> text.line("")
                        .line(page.paint(Tone.BAD, TextWidth.orDash(window.getName()) + " never opens:"))
                        .paragraph(2, TimeFormat.readable(window.getProblem())));
        if (calendar.getFreezesCount() > 0) {
            text.heading("Freezes").table(2, FreezesView.table(calendar.getFreezesList(), now, page));
        }
        return calendar.getWindowsCount() == 0
                ? text.toString()
                : text.line("")
                        .line("To see the scheduled work: rota windows preview")
                        .toString();
    }

    /** The leader's time if the response has it, otherwise the local time. */
    static Instant now(Calendar calendar, Page page) {
        return calendar.hasNow() ? TimeFormat.instant(calendar.getNow()) : page.now();
    }

    private static Table windows(Calendar calendar, Instant now) {
        Table table = Table.of(
                Column.left("WINDOW"),
                Column.folded("OPENS", 14),
                Column.right("LENGTH"),
                Column.folded("ZONE", 10),
                Column.folded("SCOPE", 8),
                Column.folded("NEXT", 14));
        calendar.getWindowsList()
                .forEach(window -> table.row(
                        Cell.of(window.getName()),
                        Cell.of(RecurrenceFormat.of(window)),
                        Cell.of(length(window)),
                        Cell.of(window.getZone()),
                        Cell.of(ScopeFormat.of(window.getScope())),
                        next(window, now)));
        return table;
    }

    private static Cell next(Window window, Instant now) {
        if (!window.getProblem().isEmpty()) {
            return Cell.of("never", Tone.BAD);
        }
        if (window.getNextCount() == 0) {
            return Cell.of("never again", Tone.WARN);
        }
        Opening next = window.getNext(0);
        return TimeFormat.instant(next.getFrom()).isAfter(now)
                ? Cell.of(OpeningFormat.opens(next))
                : Cell.of("open until " + OpeningFormat.closes(next), Tone.GOOD);
    }

    public static String one(Window window, Page page) {
        Text text = facts(window, page);
        if (!window.getProblem().isEmpty()) {
            text.field("never opens", TimeFormat.readable(window.getProblem()), Tone.BAD);
            return text.heading("To correct it").line(replace(window)).toString();
        }
        if (window.getNextCount() == 0) {
            text.line("").line(page.paint(Tone.WARN, "It never opens again."));
            return text.heading("To reschedule it").line(replace(window)).toString();
        }
        Table table = Table.of(OpeningFormat.COLUMNS);
        window.getNextList().forEach(opening -> table.row(OpeningFormat.cells(opening)));
        return text.heading("Next openings")
                .table(2, table)
                .heading("To bind a plan to it")
                .line("  rota plan CLUSTER --to VERSION --in-window " + window.getName())
                .toString();
    }

    /** The command that replaces the window, for the operator to edit. */
    private static String replace(Window window) {
        return "  " + CalendarCommandLines.add(window) + " --replace";
    }

    /** Previews an unsaved window and its next openings. */
    public static String draft(Window window, WindowPreview preview, Page page) {
        Text text = facts(window, page);
        if (preview.getOpeningsCount() == 0) {
            text.line("").line(page.paint(Tone.WARN, "It would never open."));
        } else {
            text.heading("Next openings").table(2, PreviewView.table(preview, false));
        }
        return text.heading("Nothing was added. To add the window, omit --dry-run")
                .toString();
    }

    /** Describes a removed window. After a repeated request, only its name is set. */
    public static String removed(Window window, Page page) {
        if (window.getZone().isEmpty()) {
            return "Window " + TextWidth.orDash(window.getName()) + " was already removed.\n";
        }
        return facts(window, page)
                .heading("Removed. To add it again")
                .line("  " + CalendarCommandLines.add(window))
                .toString();
    }

    private static Text facts(Window window, Page page) {
        return new Text(page)
                .line(page.paint(Tone.STRONG, "window " + TextWidth.orDash(window.getName())))
                .field("opens", RecurrenceFormat.of(window))
                .field("length", length(window))
                .field("zone", window.getZone())
                .field("scope", ScopeFormat.of(window.getScope()))
                .field("starts", window.getStart())
                .field("rule", window.getRule())
                .field("also on", String.join(", ", window.getDatesList()))
                .field("except", String.join(", ", window.getExceptList()))
                .field("added", window.hasAt() ? TimeFormat.full(window.getAt()) + " by " + window.getBy() : "");
    }

    private static String length(Window window) {
        return Units.length(Duration.ofMillis(window.getDurationMs()));
    }
}
