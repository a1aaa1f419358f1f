package dev.rota.coordinator.domain.plan;

import java.util.List;

/**
 * The nodes that take their turns before the rest.
 *
 * @param count how many the planner picks; 0 when they are named
 * @param nodes their names, in order
 * @param pauseAfter the rollout waits for an operator once they are done
 */
public record Canaries(int count, List<String> nodes, boolean pauseAfter) {
    public static final Canaries NONE = new Canaries(0, List.of(), false);

    public Canaries {
        nodes = List.copyOf(nodes);
    }

    public boolean any() {
        return count > 0 || !nodes.isEmpty();
    }
}
