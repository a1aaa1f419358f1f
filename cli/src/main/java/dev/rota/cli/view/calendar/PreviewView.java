package dev.rota.cli.view.calendar;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.WindowPreview;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders upcoming openings, the freezes that overlap them and the work scheduled in them. */
public final class PreviewView {
    private PreviewView() {}

    public static String text(WindowPreview preview, Page page) {
        Text text = new Text(page);
        if (preview.getOpeningsCount() == 0) {
            text.line("No upcoming openings. To add a window: rota windows add");
        } else {
            text.table(0, table(preview, true));
        }
        preview.getAlarmsList()
                .forEach(alarm -> text.line("")
                        .line(page.paint(Tone.BAD, "NEVER_FITS"))
                        .paragraph(2, TimeFormat.readable(alarm, page)));
        return text.toString();
    }

    /** The table of openings. {@code named} adds a column with each opening's window. */
    static Table table(WindowPreview preview, boolean named) {
        List<Column> columns = new ArrayList<>(named ? List.of(Column.left("WINDOW")) : List.of());
        columns.addAll(OpeningFormat.COLUMNS);
        columns.add(Column.folded("FROZEN BY", 8));
        columns.add(Column.folded("WORK", 16));
        Table table = Table.of(columns);
        for (PreviewedOpening previewed : preview.getOpeningsList()) {
            String window = previewed.getOpening().getWindow();
            List<Cell> cells =
                    new ArrayList<>(named ? List.of(Cell.of(window.isEmpty() ? "several" : window)) : List.of());
            cells.addAll(OpeningFormat.cells(previewed.getOpening()));
            cells.add(Cell.of(
                    (previewed.getFrozen() ? "fully: " : "") + String.join(", ", previewed.getFreezesList()),
                    Tone.WARN));
            Stream<String> scripts = previewed.getScriptsList().stream().map(name -> "script " + name);
            cells.add(Cell.of(
                    Stream.concat(scripts, work(previewed.getWorkList())).collect(Collectors.joining("; "))));
            table.row(cells);
        }
        return table;
    }

    /** {@code chat-7: turn of n1, turn of n2}. */
    private static Stream<String> work(List<Forecast> work) {
        Map<String, List<String>> titles = new LinkedHashMap<>();
        for (Forecast part : work) {
            String of = part.getRollout().isEmpty() ? part.getPlanId() : part.getRollout();
            titles.computeIfAbsent(IdFormat.shown(of), w -> new ArrayList<>()).add(part.getTitle());
        }
        return titles.entrySet().stream().map(e -> e.getKey() + ": " + String.join(", ", e.getValue()));
    }
}
