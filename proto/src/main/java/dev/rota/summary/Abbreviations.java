package dev.rota.summary;

import java.util.List;

/** Shortens the lists and digests of a summary. */
public final class Abbreviations {
    private static final int NAMES = 8;

    private Abbreviations() {}

    /** How many of {@code size} items to show. One too many is shown too, since the notice would take its line. */
    public static int shown(int size, int limit, boolean complete) {
        return complete || size <= limit + 1 ? size : limit;
    }

    /** The notice of the items that are not shown, if there are any. */
    public static List<String> omitted(int count, String noun) {
        return count == 0 ? List.of() : List.of("... " + count + " more " + noun + "; --explain shows them");
    }

    /** Cuts a long hexadecimal id to 12 characters, which every command accepts. Other ids are unchanged. */
    public static String id(String id) {
        return id.matches("[0-9a-f]{13,}") ? id.substring(0, 12) : id;
    }

    /** {@code n1, n2, n3}, or the first few and a count. */
    public static String names(List<String> names, boolean complete) {
        int shown = shown(names.size(), NAMES, complete);
        return String.join(", ", names.subList(0, shown))
                + (shown == names.size() ? "" : " and " + (names.size() - shown) + " more");
    }
}
