package dev.rota.load.api;

import java.util.Map;

/**
 * The counts of the API clients.
 *
 * @param requests the number of calls
 * @param failedRequests calls without the expected response
 * @param wrongAnswers failed calls that got a different response
 * @param maxGapMs the longest time between two successful calls
 * @param downtimeMs the total time between successful calls that had failures between them
 * @param maxLatencyMs the duration of the slowest successful call
 * @param failures the count of each kind of failure, for display
 */
public record ApiFigures(
        long requests,
        long failedRequests,
        long wrongAnswers,
        long maxGapMs,
        long downtimeMs,
        long maxLatencyMs,
        Map<String, Integer> failures) {
    public ApiFigures {
        failures = Map.copyOf(failures);
    }
}
