package dev.rota.cli.view.calendar;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.RecurrenceFormat;
import dev.rota.wire.operator.v1.CalendarChange;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.CalendarProblem;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.Window;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the result of a calendar import. */
public final class ImportView {
    private static final List<String> KINDS = List.of("added", "replaced", "removed", "unchanged");

    private ImportView() {}

    /** Renders the changes; with {@code dryRun}, the changes that would be made. */
    public static String text(CalendarImport done, boolean dryRun, Page page) {
        Text text =
                new Text(page).line(page.paint(Tone.STRONG, counts(done) + (dryRun ? " (nothing was changed)" : "")));
        if (done.getPassed() > 0) {
            text.line(done.getPassed()
                    + (done.getPassed() == 1 ? " past or cancelled event" : " past or cancelled events") + " skipped");
        }
        if (done.getChangesCount() == 0) {
            return text.toString();
        }
        Table table = Table.of(
                Column.left("CHANGE"),
                Column.folded("NAME", 12),
                Column.folded("WHEN", 14),
                Column.folded("NEXT", 14),
                Column.folded("SCOPE", 8));
        done.getChangesList().forEach(change -> table.row(cells(change, page)));
        return text.line("").table(0, table).toString();
    }

    private static String counts(CalendarImport done) {
        String counts = KINDS.stream()
                .flatMap(kind -> {
                    long count = done.getChangesList().stream()
                            .filter(change -> change.getChange().equals(kind))
                            .count();
                    return count == 0 ? Stream.empty() : Stream.of(count + " " + kind);
                })
                .collect(Collectors.joining(", "));
        return counts.isEmpty() ? "nothing to import" : counts;
    }

    private static List<Cell> cells(CalendarChange change, Page page) {
        Cell kind = Cell.of(change.getChange());
        if (change.hasFreeze()) {
            Freeze f = change.getFreeze();
            return List.of(
                    kind,
                    Cell.of(f.getName()),
                    Cell.of("once"),
                    Cell.of(TimeFormat.planned(f.getFrom(), page) + " to " + TimeFormat.planned(f.getTo(), page)),
                    Cell.of(ScopeFormat.of(f.getScope())));
        }
        Window w = change.getWindow();
        return List.of(
                kind,
                Cell.of(w.getName()),
                Cell.of(RecurrenceFormat.of(w)),
                w.getNextCount() == 0 ? Cell.of("never again") : Cell.of(OpeningFormat.opens(w.getNext(0))),
                Cell.of(ScopeFormat.of(w.getScope())));
    }

    /** {@code ops.ics:14: Sunday night: it has no UID}. */
    public static String problem(String file, CalendarProblem p) {
        String title = TextWidth.printable(p.getEvent());
        return file + ":" + p.getLine() + ": " + (title.isEmpty() ? "" : title + ": ")
                + TextWidth.printable(p.getSentence());
    }
}
