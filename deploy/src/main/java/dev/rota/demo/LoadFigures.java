package dev.rota.demo;

import dev.rota.load.Tally;

/**
 * What the clients counted.
 *
 * @param requests completed requests, including failed ones
 * @param failedRequests requests that failed or returned a wrong value
 * @param lostWrites accepted writes that cannot be read at the end
 * @param maxGapMs longest time between two successes
 */
public record LoadFigures(long requests, long failedRequests, long lostWrites, long maxGapMs) {
    public static LoadFigures of(Tally tally, long lostWrites) {
        return new LoadFigures(
                tally.requests(), tally.failed(), lostWrites, tally.longestGap().toMillis());
    }
}
