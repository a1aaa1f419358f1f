package dev.rota.agent.action.observe;

import java.util.regex.Pattern;

/** Decides when two logged errors are of the same kind. */
public final class ErrorKinds {
    /** Times, ids and line numbers differ between two occurrences of an error. */
    private static final Pattern VARIABLE = Pattern.compile("\\w*\\d\\w*");
    /** Quotations and terms hold the values of a request. */
    private static final Pattern FROM_FIRST_VALUE = Pattern.compile("(?:[{\\[(#\"]|<<|(?<!\\w)').*", Pattern.DOTALL);
    /** Addresses, process ids and paths. */
    private static final Pattern NAME =
            Pattern.compile("\\S*@\\S*|<[\\d.]*>|\\S*\\d+\\.\\d+\\.\\d+\\S*|\\S*/[^\\s\\d]\\S*");

    private ErrorKinds() {}

    public static String of(String error) {
        return VARIABLE.matcher(error).replaceAll("#");
    }

    /** A part of a log entry, without what may have come from a user. */
    static String withoutValues(String text) {
        String before = FROM_FIRST_VALUE.matcher(text).replaceFirst("");
        return NAME.matcher(before)
                .replaceAll("...")
                .replaceAll("[\\s\\p{Cc}]+", " ")
                .replaceFirst("[: ]*$", "")
                .strip();
    }
}
