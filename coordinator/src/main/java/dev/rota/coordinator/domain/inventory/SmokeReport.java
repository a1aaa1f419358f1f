package dev.rota.coordinator.domain.inventory;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The results of a node's smoke tests, which run only while its product {@linkplain NodeObservation#answers answers}.
 *
 * @param failures the causes, by {@code TEST} or {@code TEST/ITEM}
 * @param failedChecks the failures among the recipe's {@code doctor} checks, if those were requested
 * @param errors the recent errors in the product's log
 * @param withoutLogins no user logs in on this node
 */
public record SmokeReport(
        List<String> tests,
        SortedMap<String, String> failures,
        List<String> failedChecks,
        List<LoggedError> errors,
        boolean withoutLogins) {
    /** The item under which agents report that a test ran out of time. */
    private static final String TIME_LIMIT = "/time limit";

    /** The item under which they report a census query that failed. */
    private static final String NO_RESULT = "/no result";

    /** The failure of an error log that can no longer be read. */
    private static final String UNREADABLE_LOG = "error log/unreadable";

    /** The start of the name of a failure that is a new kind of error in the log. */
    public static final String LOGGED_ERROR = "error log/";

    private static final String UNITS = "systemd units/";

    /** The test to which a failure belongs. Both a title and an item may contain slashes. */
    public String title(String failure) {
        return tests.stream()
                .filter(test -> (failure + "/").startsWith(test + "/"))
                .max(Comparator.comparingInt(String::length))
                .orElse(failure);
    }

    public static boolean timedOut(String failure) {
        return failure.endsWith(TIME_LIMIT);
    }

    /** Whether a failure is about the host's other services, which matter only for what the node's last turn did to them. */
    public static boolean comparesWithLastTurn(String failure) {
        return failure.startsWith(UNITS);
    }

    /** Whether a failure only says that the test has no result. */
    public static boolean inconclusive(String failure) {
        return failure.endsWith(TIME_LIMIT) || failure.endsWith(NO_RESULT) || failure.equals(UNREADABLE_LOG);
    }

    /** The name of an {@linkplain #inconclusive inconclusive} test. */
    private static String untested(String failure) {
        return failure.substring(0, failure.lastIndexOf('/'));
    }

    /** The name under which agents report that a census query failed. */
    public static String failureOfCensus(String title) {
        return "census " + title + NO_RESULT;
    }

    private static String censusTitle(String failure) {
        return untested(failure).replaceFirst("^census ", "");
    }

    /** The titles of the census queries that failed. */
    public Stream<String> failedCensus() {
        return failures.keySet().stream().filter(f -> f.endsWith(NO_RESULT)).map(SmokeReport::censusTitle);
    }

    /** Describes a failure of a node's test. */
    public static String sentence(String node, String failure, String cause) {
        if (failure.equals(UNREADABLE_LOG)) {
            return "the error log of " + node + " cannot be read: " + cause;
        }
        if (failure.endsWith(TIME_LIMIT)) {
            return node + " is not tested: the smoke test '" + untested(failure) + "' ran out of time";
        }
        return failure.endsWith(NO_RESULT)
                ? node + " has no result for the census '" + censusTitle(failure) + "': " + cause
                : node + " fails the smoke test '" + failure + "': " + cause;
    }

    /** Whether an earlier failure is gone. An error is once the node no longer lists it, which takes ten quiet minutes or another turn. */
    public boolean hasNo(String failure) {
        return passes(failure) && errors.stream().noneMatch(error -> failure.equals(LOGGED_ERROR + error.kind()));
    }

    /** Whether an earlier failure is proven to be gone. */
    public boolean passes(String failure) {
        return !failures.containsKey(failure)
                && failures.keySet().stream()
                        .noneMatch(f -> inconclusive(f) && (failure + "/").startsWith(untested(f) + "/"));
    }
}
