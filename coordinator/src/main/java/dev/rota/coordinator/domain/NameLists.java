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
        String first = names.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return names.size() <= SHOWN ? first : first + " and " + (names.size() - SHOWN) + " more";
    }
}
