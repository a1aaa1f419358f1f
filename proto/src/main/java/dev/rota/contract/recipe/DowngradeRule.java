package dev.rota.contract.recipe;

/**
 * The key {@code downgrade}: when an older release runs on the data of a newer one.
 *
 * @param allowed on every hop
 * @param withinSeries between the releases of a series
 * @param whileMixed as long as some node has not run the new release
 * @param mixEndsAtDrain {@code whileMixed} needs a node of the old release that has not been drained
 */
public record DowngradeRule(boolean allowed, boolean withinSeries, boolean whileMixed, boolean mixEndsAtDrain) {
    public static final DowngradeRule NEVER = new DowngradeRule(false, false, false, false);
}
