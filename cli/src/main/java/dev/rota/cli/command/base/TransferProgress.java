package dev.rota.cli.command.base;

import dev.rota.cli.client.Pacer;
import dev.rota.cli.client.TransferListener;
import dev.rota.cli.command.console.ProgressLine;
import dev.rota.cli.view.ProgressBar;
import java.time.Duration;

/** Displays the progress of uploads and downloads. */
public final class TransferProgress {
    private static final Duration REDRAW = Duration.ofMillis(100);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(2);

    private final ProgressLine line;
    private final Pacer pacer;

    public TransferProgress(ProgressLine line, Pacer pacer) {
        this.line = line;
        this.pacer = pacer;
    }

    /** The listener for one transfer. Without a terminal, a short transfer prints nothing. */
    public TransferListener of(String verb, long total) {
        Duration start = pacer.uptime();
        Duration[] next = {line.overwrites() ? start : start.plus(LOG_INTERVAL)};
        return bytes -> {
            Duration now = pacer.uptime();
            if (now.compareTo(next[0]) >= 0) {
                next[0] = now.plus(line.overwrites() ? REDRAW : LOG_INTERVAL);
                String bar = line.overwrites() && total > 0 ? ProgressBar.of(bytes, total) + "  " : "";
                line.show(verb + " " + bar + ProgressBar.transfer(bytes, total, now.minus(start)));
            }
        };
    }
}
