package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.plan.Plan;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Frozen copy of {@code domain.Scope} as of journal format 6. */
public record Scope(SortedSet<String> clusters, SortedSet<String> operations, Set<Mode> modes) {
    public Scope {
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
        operations = Collections.unmodifiableSortedSet(new TreeSet<>(operations));
        modes = modes.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(modes));
    }

    public boolean covers(Plan plan) {
        return covers(plan.cluster(), plan.operation(), plan.mode());
    }

    public boolean covers(String cluster, String operation, Mode mode) {
        return (clusters.isEmpty() || clusters.contains(cluster))
                && (operations.isEmpty() || operations.contains(operation))
                && (modes.isEmpty() || modes.contains(mode));
    }
}
