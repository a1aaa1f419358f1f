package dev.rota.coordinator.domain;

import java.util.Collection;
import java.util.stream.Collectors;

/** Writes lists of nodes or members into sentences whose length does not depend on the size of the cluster. */
public final class NameLists {
    /** The longest list that is written in full. */
    public static final int SHOWN = 10;

    private NameLists() {}

    /** Returns {@code a, b, c}, or the first names and a count of the others. */
    public static String text(Collection<String> names) {
        return joined(names, ", ", " and ");
    }

    /** Like {@link #text}, for sentences separated by semicolons. */
    public static String sentences(Collection<String> sentences) {
        return joined(sentences, "; ", "; and ");
    }

    private static String joined(Collection<String> all, String separator, String beforeCount) {
        String first = all.stream().limit(SHOWN).collect(Collectors.joining(separator));
        return all.size() <= SHOWN ? first : first + beforeCount + (all.size() - SHOWN) + " more";
    }
}
