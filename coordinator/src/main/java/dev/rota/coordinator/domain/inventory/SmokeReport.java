package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.SortedMap;

/**
 * The results of a node's smoke tests, which run only while its product {@linkplain NodeObservation#answers answers}.
 *
 * @param failures the causes, by {@code TEST} or {@code TEST/ITEM}
 * @param failedChecks the failures among the recipe's {@code doctor} checks, if those were requested
 */
public record SmokeReport(List<String> tests, SortedMap<String, String> failures, List<String> failedChecks) {
    /** The item under which agents report that a test ran out of time. */
    private static final String TIME_LIMIT = "/time limit";

    /** Whether a failure only says that the test has no result. */
    public static boolean timedOut(String failure) {
        return failure.endsWith(TIME_LIMIT);
    }

    /** The name of the test that {@linkplain #timedOut timed out}. */
    public static String untested(String failure) {
        return failure.substring(0, failure.length() - TIME_LIMIT.length());
    }

    /** Whether an earlier failure is proven to be gone. */
    public boolean passes(String failure) {
        return !failures.containsKey(failure)
                && failures.keySet().stream()
                        .noneMatch(f -> timedOut(f) && (failure + "/").startsWith(untested(f) + "/"));
    }
}
