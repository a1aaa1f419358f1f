package dev.rota.coordinator.domain.inventory;

import dev.rota.coordinator.domain.NameLists;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/** Describes a wrong member list: short lists in full, and long ones by their sizes and their difference. */
public record MemberMismatch(String expected, String found) {

    /** Compares two lists. The members in {@code optional} may be listed or not. */
    public static MemberMismatch of(SortedSet<String> expected, SortedSet<String> listed, Set<String> optional) {
        if (Math.max(expected.size(), listed.size()) <= NameLists.SHOWN) {
            return new MemberMismatch("members " + expected, listed.toString());
        }
        return new MemberMismatch(
                expected.size() + " members",
                listed.size()
                        + difference("missing", expected, listed, optional)
                        + difference("unexpected", listed, expected, optional));
    }

    private static String difference(String label, Set<String> all, Set<String> other, Set<String> optional) {
        List<String> only = all.stream()
                .filter(m -> !other.contains(m) && !optional.contains(m))
                .toList();
        return only.isEmpty() ? "" : " (" + label + ": " + NameLists.text(only) + ")";
    }

    /** Describes the mismatch for the node that reported the list. */
    public String sentence(String node) {
        return "expected " + expected + " on " + node + ", found " + found;
    }
}
