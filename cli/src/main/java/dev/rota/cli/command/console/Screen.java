package dev.rota.cli.command.console;

import java.io.PrintWriter;
import java.util.List;

/**
 * Redraws lines in place without flicker. Each frame is one write, lines are overwritten before their remainder is
 * erased, and wrapping is disabled so that resizing is safe. The cursor is hidden until {@link #close}.
 */
public final class Screen implements AutoCloseable {
    private static final String ESC = "\u001b[";
    private static final String BEGIN = ESC + "?25l" + ESC + "?7l";
    private static final String END = ESC + "?7h" + ESC + "?25h";
    private static final String ERASE_LINE = ESC + "K";
    private static final String ERASE_BELOW = ESC + "J";

    private final PrintWriter out;
    private int drawn;
    private boolean open;

    Screen(PrintWriter out) {
        this.out = out;
    }

    /** Replaces the previous frame. */
    public void draw(List<String> lines) {
        StringBuilder frame = new StringBuilder();
        if (!open) {
            frame.append(BEGIN);
            open = true;
        }
        if (drawn > 0) {
            frame.append(ESC).append(drawn).append('A');
        }
        frame.append('\r');
        lines.forEach(line -> frame.append(line).append(ERASE_LINE).append("\r\n"));
        frame.append(ERASE_BELOW);
        drawn = lines.size();
        out.print(frame);
        out.flush();
    }

    /** Keeps the last frame visible and resets the terminal. */
    @Override
    public void close() {
        if (open) {
            out.print(END);
            out.flush();
            open = false;
        }
    }
}
