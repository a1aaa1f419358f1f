package dev.rota.coordinator.domain.calendar;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The clusters, operations and modes that a window or freeze covers. An empty filter matches everything.
 *
 * @param clusters by name
 * @param operations as {@code Operation.label} names them
 */
public record Scope(SortedSet<String> clusters, SortedSet<String> operations, Set<Mode> modes) {
    /** Matches every plan. */
    public static final Scope ALL = new Scope(new TreeSet<>(), new TreeSet<>(), Set.of());

    public Scope {
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
        operations = Collections.unmodifiableSortedSet(new TreeSet<>(operations));
        modes = modes.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(modes));
    }

    /** Whether it is limited to other clusters than these. No clusters stand for the whole installation. */
    public boolean excludes(Collection<String> others) {
        return !clusters.isEmpty() && !others.isEmpty() && Collections.disjoint(clusters, others);
    }

    public boolean covers(Plan plan) {
        return covers(plan.cluster(), kind(plan).label(), plan.mode());
    }

    /** A finalization is the last part of an upgrade, and a self-upgrade counts as one too. */
    static OperationKind kind(Plan plan) {
        OperationKind kind = plan.operation().kind();
        return kind == OperationKind.FINALIZE || kind == OperationKind.SELF_UPGRADE ? OperationKind.UPGRADE : kind;
    }

    /** A reconfiguration also counts as a restart, and so does a backup that stops the product. */
    public boolean covers(String cluster, String operation, Mode mode) {
        return (clusters.isEmpty() || clusters.contains(cluster))
                && (operations.isEmpty()
                        || operations.contains(operation)
                        || (restarts(operation, mode) && operations.contains(OperationKind.RESTART.label())))
                && (modes.isEmpty() || modes.contains(mode));
    }

    private static boolean restarts(String operation, Mode mode) {
        return operation.equals(OperationKind.RECONFIGURE.label())
                || (operation.equals(OperationKind.BACKUP.label()) && mode == Mode.FULL_STOP);
    }
}
