package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.audit.Approvals;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.monitoring.SmokeAlarms;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.immutables.value.Value;

/** The administrative part of the replicated state. Immutable. */
@Value.Builder
public record Registry(
        Access access,
        InventoryChanges inventory,
        AuditLog audit,
        Approvals approvals,
        NotesReviews reviews,
        Rehearsals rehearsals,
        ConsoleSessions console,
        SortedMap<String, ReleaseWatch> watches,
        List<HopFailure> hopFailures,
        ReleaseRecords releases,
        SortedMap<String, SortedSet<String>> acceptedData,
        SortedMap<String, SmokeAlarms> smokeAlarms)
        implements WithRegistry {
    public static final Registry EMPTY = new Registry(
            Access.NONE,
            InventoryChanges.NONE,
            AuditLog.EMPTY,
            Approvals.NONE,
            NotesReviews.NONE,
            Rehearsals.NONE,
            ConsoleSessions.NONE,
            Collections.emptySortedMap(),
            List.of(),
            ReleaseRecords.NONE,
            Collections.emptySortedMap(),
            Collections.emptySortedMap());

    public Registry {
        watches = ImmutableSorted.copyOf(watches);
        hopFailures = List.copyOf(hopFailures);
    }

    /** The places of a cluster's data that operators have accepted as not covered or as dropped. */
    public SortedSet<String> acceptedData(String cluster) {
        return acceptedData.getOrDefault(cluster, Collections.emptySortedSet());
    }

    public Registry withAcceptedData(String cluster, Collection<String> names) {
        SortedMap<String, SortedSet<String>> changed = new TreeMap<>(acceptedData);
        changed.put(cluster, Collections.unmodifiableSortedSet(new TreeSet<>(names)));
        changed.values().removeIf(SortedSet::isEmpty);
        return withAcceptedData(ImmutableSorted.copyOf(changed));
    }

    public SmokeAlarms smokeAlarms(String cluster) {
        return smokeAlarms.getOrDefault(cluster, SmokeAlarms.NONE);
    }

    public Registry withSmokeAlarms(String cluster, SmokeAlarms alarms) {
        return withSmokeAlarms(ImmutableSorted.with(smokeAlarms, cluster, alarms));
    }

    /** A cluster that was created again with another product has none. */
    public Optional<ReleaseWatch> watch(Inventory.Cluster cluster) {
        return Optional.ofNullable(watches.get(cluster.name()))
                .filter(w -> w.product().equals(cluster.recipe()));
    }
}
