package dev.rota.cli.view;

import dev.rota.cli.view.layout.TextWidth;
import dev.rota.summary.Abbreviations;

/** Formats identifiers for display. */
public final class IdFormat {
    private IdFormat() {}

    /** See {@link Abbreviations#id}. An empty id is a dash. */
    public static String shown(String id) {
        return TextWidth.orDash(Abbreviations.id(id));
    }
}
