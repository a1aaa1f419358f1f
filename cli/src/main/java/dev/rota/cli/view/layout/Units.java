package dev.rota.cli.view.layout;

import dev.rota.contract.text.ProgressText;
import dev.rota.summary.Durations;
import java.time.Duration;

/** Formats durations and sizes independently of the locale. */
public final class Units {

    private Units() {}

    /** See {@link Durations#elapsed}. */
    public static String elapsed(Duration time) {
        return Durations.elapsed(time);
    }

    /** See {@link ProgressText#size}. */
    public static String size(long bytes) {
        return ProgressText.size(bytes);
    }

    /** See {@link Durations#setting}. */
    public static String setting(long ms) {
        return Durations.setting(ms);
    }

    /** A calendar duration, truncated to seconds: {@code 4h}, {@code 1h30m}, {@code 14d}, {@code 1d12h}. */
    public static String length(Duration time) {
        long days = Math.max(0, time.toDays());
        long rest = Math.max(0, time.toSeconds()) % 86_400;
        return (days > 0 ? days + "d" : "") + (days > 0 && rest == 0 ? "" : setting(rest * 1000));
    }
}
