package dev.rota.coordinator.domain.plan;

import java.util.List;

/**
 * The nodes that an operation applies to.
 *
 * @param only given with {@code --nodes}; empty for all
 * @param excluded given with {@code --exclude}
 */
public record NodeSelection(List<String> only, List<String> excluded) {
    public static final NodeSelection ALL = new NodeSelection(List.of(), List.of());

    public NodeSelection {
        only = List.copyOf(only);
        excluded = List.copyOf(excluded);
    }

    /** Whether the operation applies to a node. */
    public boolean includes(String node) {
        return (only.isEmpty() || only.contains(node)) && !excluded.contains(node);
    }
}
