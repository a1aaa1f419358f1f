package dev.rota.contract.recipe;

import java.time.Duration;

/**
 * The timing of a health gate: the initial delay ({@code wait} in the recipe), how long it must pass, how long it may fail, and the
 * polling interval.
 */
public record GateSettings(Duration initial, Duration stable, Duration retry, Duration every) {
    /** The settings of a recipe that specifies none. */
    public static final GateSettings DEFAULT =
            new GateSettings(Duration.ZERO, Duration.ofSeconds(30), Duration.ofMinutes(10), Duration.ofSeconds(2));

    /** The settings after a reload of the configuration. */
    public static final GateSettings RELOADED =
            new GateSettings(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMillis(200));
}
