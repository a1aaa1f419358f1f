package dev.rota.cli.command.console;

import dev.rota.cli.view.layout.TextWidth;
import java.io.PrintWriter;

/** A status line that is overwritten on each update and erased when closed. Without a terminal, each update is a plain line. */
public final class ProgressLine implements AutoCloseable {
    private static final String ERASE = "\r\u001b[K";

    private final PrintWriter err;
    private final Terminal terminal;
    private boolean shown;

    ProgressLine(PrintWriter err, Terminal terminal) {
        this.err = err;
        this.terminal = terminal;
    }

    /** Whether an update replaces the previous one. */
    public boolean overwrites() {
        return terminal.interactive();
    }

    public void show(String line) {
        if (terminal.interactive()) {
            err.print(ERASE + TextWidth.clip(line, terminal.columns() - 1));
            err.flush();
            shown = true;
        } else {
            err.println(line);
            err.flush();
        }
    }

    @Override
    public void close() {
        if (shown) {
            err.print(ERASE);
            err.flush();
            shown = false;
        }
    }
}
