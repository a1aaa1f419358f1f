package dev.rota.cli.view.layout;

import java.time.Instant;
import java.time.ZoneId;

/**
 * The width, colour support, current time and time zone used for rendering.
 *
 * @param width columns per line; {@link #UNLIMITED} disables wrapping
 * @param colours whether to emit colour sequences
 * @param now the reader's time, for ages
 * @param zone the reader's zone, for scheduled times
 */
public record Page(int width, boolean colours, Instant now, ZoneId zone) {
    /** Width of output that does not go to a terminal: one row stays one line, so that it can be searched. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** Narrower terminals are treated as this wide. */
    private static final int NARROWEST = 40;

    public Page {
        width = Math.max(width, NARROWEST);
    }

    /** The text in the colour of its tone. */
    public String paint(Tone tone, String text) {
        return colours && !tone.sgr().isEmpty() && !text.isEmpty()
                ? "\u001b[" + tone.sgr() + "m" + text + "\u001b[0m"
                : text;
    }

    /** The same page, narrower by an indentation. */
    public Page indented(int columns) {
        return width == UNLIMITED ? this : new Page(width - columns, colours, now, zone);
    }

    /** The same page for a reader in another zone. */
    public Page in(ZoneId other) {
        return new Page(width, colours, now, other);
    }
}
