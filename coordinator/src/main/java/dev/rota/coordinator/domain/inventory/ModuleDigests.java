package dev.rota.coordinator.domain.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Groups nodes by their version of a module.
 *
 * @param nodes sorted node names by digest; omits nodes that lack the module or whose digest is unknown
 */
public record ModuleDigests(SortedMap<String, List<String>> nodes) {
    private static final int DIGITS = 12;

    public ModuleDigests {
        SortedMap<String, List<String>> all = new TreeMap<>();
        nodes.forEach((digest, list) -> all.put(digest, List.copyOf(list)));
        nodes = Collections.unmodifiableSortedMap(all);
    }

    /** Groups the digests by value, ignoring empty ones. */
    public static ModuleDigests of(SortedMap<String, String> byNode) {
        SortedMap<String, List<String>> nodes = new TreeMap<>();
        byNode.forEach((node, digest) -> {
            if (!digest.isEmpty()) {
                nodes.computeIfAbsent(digest, d -> new ArrayList<>()).add(node);
            }
        });
        return new ModuleDigests(nodes);
    }

    /** Whether there are nodes with different versions. */
    public boolean differ() {
        return nodes.size() > 1;
    }

    /** Formats all versions, such as {@code n1, n3 9e107d9d372b; n2 0f343b093112}. */
    public String text() {
        return nodes.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + " " + shown(e))
                .collect(Collectors.joining("; "));
    }

    private static String shown(Map.Entry<String, List<String>> e) {
        return e.getKey().substring(0, Math.min(DIGITS, e.getKey().length()));
    }
}
