package dev.rota.coordinator.domain;

import java.time.Duration;

/** Formats durations in the notation operators use. */
public final class DurationText {
    private DurationText() {}

    /** Returns text such as {@code 2d}, {@code 3h20m} or {@code 45s}. Fractions of a second are dropped. */
    public static String text(Duration d) {
        StringBuilder text = new StringBuilder();
        append(text, d.toDays(), "d");
        append(text, d.toHoursPart(), "h");
        append(text, d.toMinutesPart(), "m");
        append(text, d.toSecondsPart(), "s");
        return text.isEmpty() ? "0s" : text.toString();
    }

    private static void append(StringBuilder text, long count, String unit) {
        if (count != 0) {
            text.append(count).append(unit);
        }
    }
}
