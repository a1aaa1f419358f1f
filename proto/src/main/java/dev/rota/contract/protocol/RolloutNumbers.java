package dev.rota.contract.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the number at the end of a rollout id. Coordinator and agents both use it to order rollouts. */
public final class RolloutNumbers {
    /** The highest number that is recognized. */
    public static final long MAX = 999_999_999_999_999_999L;

    private static final Pattern ID = Pattern.compile(".*\\D(\\d{1,18})");

    private RolloutNumbers() {}

    /** The N of {@code CLUSTER-N}; 0 if the id does not end in a number. */
    public static long of(String rolloutId) {
        Matcher id = ID.matcher(rolloutId);
        return id.matches() ? Long.parseLong(id.group(1)) : 0;
    }
}
