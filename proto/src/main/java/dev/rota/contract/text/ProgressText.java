package dev.rota.contract.text;

import java.time.Duration;
import java.util.Locale;

/** Formats the progress of a transfer, alike for step logs and rollout views. */
public final class ProgressText {

    private ProgressText() {}

    /** For example {@code 1.0 GiB of 4.0 GiB, about 1m30s left: archiving data}. A total or time of 0 is unknown. */
    public static String of(String activity, long done, long total, Duration left) {
        return size(done)
                + (total > 0 ? " of " + size(total) : "")
                + (left.isZero() ? "" : ", about " + time(left) + " left")
                + ": " + activity;
    }

    private static String time(Duration left) {
        if (left.toHours() > 0) {
            return left.toHours() + "h" + left.toMinutesPart() + "m";
        }
        return (left.toMinutes() > 0 ? left.toMinutes() + "m" : "") + left.toSecondsPart() + "s";
    }

    /** {@code 512 B}, {@code 1.5 KiB}, {@code 12.3 MiB}. */
    public static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024) {
            value /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %ciB", value, "KMGTPE".charAt(unit - 1));
    }
}
