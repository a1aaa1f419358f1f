package dev.rota.cli.view;

import dev.rota.cli.view.layout.Units;
import java.time.Duration;
import java.util.Locale;

/** Renders a progress bar. */
public final class ProgressBar {
    private static final int LENGTH = 24;

    private ProgressBar() {}

    /** {@code [########----------------]  33%}; full when there is nothing to do. */
    public static String of(long done, long total) {
        double share = total <= 0 ? 1 : Math.min(1, (double) done / total);
        int filled = (int) (share * LENGTH);
        return "[" + "#".repeat(filled) + "-".repeat(LENGTH - filled) + "] "
                + String.format(Locale.ROOT, "%3d%%", (int) (share * 100));
    }

    /** The bytes done, the time left and the rate of a transfer. A total of 0 is unknown. */
    public static String transfer(long done, long total, Duration elapsed) {
        double seconds = Math.max(1, elapsed.toMillis()) / 1000.0;
        String amounts = Units.size(done) + (total > 0 ? " of " + Units.size(total) : "");
        if (done > 0 && done < total && seconds >= 1) {
            amounts += ", " + Units.setting(1000 * (long) Math.ceil(seconds * (total - done) / done)) + " left";
        }
        return amounts + ", " + Units.size((long) (done / seconds)) + "/s";
    }
}
