package dev.rota.cli.view.layout;

/** One table value: printable text and its tone. */
public final class Cell {
    /** A blank cell without a dash, for a value that repeats the row above. */
    public static final Cell EMPTY = new Cell("", Tone.PLAIN);

    private final String text;
    private final Tone tone;

    private Cell(String text, Tone tone) {
        this.text = text;
        this.tone = tone;
    }

    /** A cell with a tone; {@code -} for a blank value. */
    public static Cell of(String text, Tone tone) {
        return new Cell(TextWidth.orDash(text), tone);
    }

    public static Cell of(String text) {
        return of(text, Tone.PLAIN);
    }

    public static Cell of(long number) {
        return of(Long.toString(number));
    }

    /** A state in its tone. */
    public static Cell state(String state) {
        return of(state, Tone.of(state));
    }

    /** {@code yes}, or {@code no} as a warning. */
    public static Cell expected(boolean holds) {
        return holds ? of("yes") : of("no", Tone.WARN);
    }

    String text() {
        return text;
    }

    Tone tone() {
        return tone;
    }
}
