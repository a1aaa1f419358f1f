package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.ConsoleSessions;
import dev.rota.coordinator.domain.audit.Approvals;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/** The administrative part of the replicated state, which rollouts never change. Immutable. */
public record Registry(
        Access access,
        InventoryChanges inventory,
        AuditLog audit,
        Approvals approvals,
        NotesReviews reviews,
        Rehearsals rehearsals,
        ConsoleSessions console,
        SortedMap<String, ReleaseWatch> watches) {
    public static final Registry EMPTY = new Registry(
            Access.NONE,
            InventoryChanges.NONE,
            AuditLog.EMPTY,
            Approvals.NONE,
            NotesReviews.NONE,
            Rehearsals.NONE,
            ConsoleSessions.NONE,
            Collections.emptySortedMap());

    public Registry with(Access changed) {
        return new Registry(changed, inventory, audit, approvals, reviews, rehearsals, console, watches);
    }

    public Registry with(InventoryChanges changed) {
        return new Registry(access, changed, audit, approvals, reviews, rehearsals, console, watches);
    }

    public Registry with(AuditLog changed) {
        return new Registry(access, inventory, changed, approvals, reviews, rehearsals, console, watches);
    }

    public Registry with(Approvals changed) {
        return new Registry(access, inventory, audit, changed, reviews, rehearsals, console, watches);
    }

    public Registry with(NotesReviews changed) {
        return new Registry(access, inventory, audit, approvals, changed, rehearsals, console, watches);
    }

    public Registry with(Rehearsals changed) {
        return new Registry(access, inventory, audit, approvals, reviews, changed, console, watches);
    }

    public Registry with(ConsoleSessions changed) {
        return new Registry(access, inventory, audit, approvals, reviews, rehearsals, changed, watches);
    }

    public Registry withWatches(SortedMap<String, ReleaseWatch> changed) {
        return new Registry(
                access, inventory, audit, approvals, reviews, rehearsals, console, ImmutableSorted.copyOf(changed));
    }

    /** A cluster that was created again with another product has none. */
    public Optional<ReleaseWatch> watch(Inventory.Cluster cluster) {
        return Optional.ofNullable(watches.get(cluster.name()))
                .filter(w -> w.product().equals(cluster.recipe()));
    }
}
