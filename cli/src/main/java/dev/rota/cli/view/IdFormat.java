package dev.rota.cli.view;

import dev.rota.cli.view.layout.TextWidth;
import java.util.regex.Pattern;

/** Formats identifiers for display. */
public final class IdFormat {
    private static final int SHOWN = 12;
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{" + (SHOWN + 1) + ",}");

    private IdFormat() {}

    /** Abbreviates a long hexadecimal id to 12 characters, which every command accepts. Other ids are unchanged; an empty one is a dash. */
    public static String shown(String id) {
        return DIGEST.matcher(id).matches() ? id.substring(0, SHOWN) : TextWidth.orDash(id);
    }
}
