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

/** The administrative part of the replicated state. Immutable. */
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
        SortedMap<String, SortedSet<String>> acceptedData) {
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
            Collections.emptySortedMap());

    public Registry with(Access changed) {
        return new Registry(
                changed,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(InventoryChanges changed) {
        return new Registry(
                access,
                changed,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(AuditLog changed) {
        return new Registry(
                access,
                inventory,
                changed,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(Approvals changed) {
        return new Registry(
                access,
                inventory,
                audit,
                changed,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(NotesReviews changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                changed,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(Rehearsals changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                changed,
                console,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(ConsoleSessions changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                changed,
                watches,
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry with(ReleaseRecords changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                changed,
                acceptedData);
    }

    public Registry withWatches(SortedMap<String, ReleaseWatch> changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                ImmutableSorted.copyOf(changed),
                hopFailures,
                releases,
                acceptedData);
    }

    public Registry withHopFailures(List<HopFailure> changed) {
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                List.copyOf(changed),
                releases,
                acceptedData);
    }

    /** The places of a cluster's data that operators have accepted as not covered or as dropped. */
    public SortedSet<String> acceptedData(String cluster) {
        return acceptedData.getOrDefault(cluster, Collections.emptySortedSet());
    }

    public Registry withAcceptedData(String cluster, Collection<String> names) {
        SortedMap<String, SortedSet<String>> changed = new TreeMap<>(acceptedData);
        changed.put(cluster, Collections.unmodifiableSortedSet(new TreeSet<>(names)));
        changed.values().removeIf(SortedSet::isEmpty);
        return new Registry(
                access,
                inventory,
                audit,
                approvals,
                reviews,
                rehearsals,
                console,
                watches,
                hopFailures,
                releases,
                ImmutableSorted.copyOf(changed));
    }

    /** A cluster that was created again with another product has none. */
    public Optional<ReleaseWatch> watch(Inventory.Cluster cluster) {
        return Optional.ofNullable(watches.get(cluster.name()))
                .filter(w -> w.product().equals(cluster.recipe()));
    }
}
