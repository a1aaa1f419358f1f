package dev.rota.agent.action.api;

import java.time.Duration;

/** Formats durations for messages. */
public final class DurationText {
    private DurationText() {}

    /** A duration as the recipe would write it: {@code 60s}, {@code 1500ms}. */
    public static String of(Duration duration) {
        long ms = duration.toMillis();
        return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
    }
}
