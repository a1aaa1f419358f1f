package dev.rota.demo;

import dev.rota.load.KeyValueLoad;

/**
 * What the clients counted.
 *
 * @param requests completed requests, including failed ones
 * @param failedRequests requests that failed or returned a wrong value
 * @param lostWrites accepted writes that cannot be read at the end
 * @param maxGapMs longest time between two successes
 */
public record LoadFigures(long requests, long failedRequests, long lostWrites, long maxGapMs) {
    /** Converts the figures of a key-value load. */
    public static LoadFigures of(KeyValueLoad.Figures figures) {
        return new LoadFigures(
                figures.tally().requests(),
                figures.tally().failed(),
                figures.lostWrites(),
                figures.tally().longestGap().toMillis());
    }
}
