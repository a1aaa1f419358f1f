package dev.rota.cli.view.script;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.StandingScript;
import java.util.List;

/** Renders standing scripts. */
public final class StandingScriptView {
    private StandingScriptView() {}

    /** The state after a command. */
    public static String acknowledged(StandingScript script, Page page) {
        Text text =
                new Text(page).line("script " + script.getName() + ": " + page.paint(tone(script), script.getState()));
        if (blocked(script)) {
            text.paragraph(0, TimeFormat.readable(script.getSentence(), page));
        } else if (script.hasNext()) {
            text.line("it runs in each opening of window " + script.getInWindow() + "; next: " + next(script, page));
        }
        return text.toString();
    }

    /** Adds a table of the scripts, and what is wrong with any of them. */
    static void list(List<StandingScript> scripts, Text text, Page page) {
        Table table = Table.of(
                Column.left("SCRIPT"),
                Column.left("STATE"),
                Column.left("WINDOW"),
                Column.folded("NEXT", 10),
                Column.folded("BY", 6));
        scripts.forEach(script -> table.row(
                Cell.of(script.getName()),
                Cell.of(script.getState(), tone(script)),
                Cell.of(script.getInWindow()),
                Cell.of(script.hasNext() && !blocked(script) ? next(script, page) : ""),
                Cell.of(script.getBy())));
        text.table(0, table);
        for (StandingScript script : scripts) {
            if (blocked(script)) {
                text.line("")
                        .paragraph(
                                0,
                                script.getName() + " cannot run: " + TimeFormat.readable(script.getSentence(), page));
            }
            if (!script.getMissed().isEmpty()) {
                text.line("").paragraph(0, TimeFormat.readable(script.getMissed(), page));
            }
        }
    }

    private static String next(StandingScript script, Page page) {
        return TimeFormat.instant(script.getNext()).isAfter(page.now())
                ? TimeFormat.ahead(script.getNext(), page)
                : "the current opening";
    }

    private static boolean blocked(StandingScript script) {
        return script.getState().equals("blocked");
    }

    private static Tone tone(StandingScript script) {
        return blocked(script) ? Tone.BAD : Tone.of(script.getState());
    }
}
