package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.ledger.Ledger.Outcome;
import dev.rota.coordinator.legacy.plan.ManualStep;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import dev.rota.wire.journal.v1.NoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

final class CatalogueEntries {
    private CatalogueEntries() {}

    static Outcome added(CoordinatorState s, Entry.ReleaseAdded e) {
        Release r = e.release();
        Optional<Release> known = s.release(r.product(), r.version());
        if (known.isPresent()) {
            return known.get().repeatedBy(r)
                    ? new Outcome.Accepted(s, known.get().key())
                    : new Outcome.Rejected("RELEASE_EXISTS");
        }
        if (s.releases().size() >= CoordinatorState.MAX_RELEASES) {
            return new Outcome.Rejected("TOO_MANY_RELEASES");
        }
        return Ledger.accepted(with(s, r), e.requestId(), r.key());
    }

    static Outcome withdrawn(CoordinatorState s, Entry.ReleaseWithdrawn e) {
        Optional<Release> known = s.release(e.product(), e.version());
        if (known.isEmpty()) {
            return new Outcome.Rejected("NO_RELEASE");
        }
        Release r = known.get();
        boolean same = r.withdrawn().filter(w -> w.reason().equals(e.reason())).isPresent();
        return same
                ? new Outcome.Accepted(s, r.key())
                : Ledger.accepted(
                        asking(with(s, r.withdrawn(new Release.Withdrawal(e.reason(), e.by(), e.at()))), r, e),
                        e.requestId(),
                        r.key());
    }

    private static CoordinatorState asking(CoordinatorState s, Release r, Entry.ReleaseWithdrawn e) {
        SortedMap<String, RolloutState> rollouts = new TreeMap<>(s.rollouts());
        rollouts.replaceAll((id, x) -> x.status().ended() || !x.plan().product().equals(r.product())
                ? x
                : x.plan().hops().stream()
                        .filter(hop -> hop.to().equals(r.version()))
                        .filter(hop -> hop.firstBatch() > x.batch() || (hop.equals(x.hop()) && waitsInTheMidst(x)))
                        .findFirst()
                        .map(hop -> x.adding(withdrawnStep(hop, e)))
                        .orElse(x));
        return s.withRollouts(rollouts, s.rolloutOrder());
    }

    private static boolean waitsInTheMidst(RolloutState x) {
        return x.status() instanceof RolloutStatus.Barred && x.back().isEmpty() && !x.untouched();
    }

    private static ManualStep withdrawnStep(PlannedHop hop, Entry.ReleaseWithdrawn e) {
        return new ManualStep(
                "w" + hop.to().text(),
                hop.firstBatch(),
                "release " + hop.to() + " was withdrawn by " + e.by() + ": " + e.reason()
                        + "; confirm to install it all the same, or abort",
                List.of());
    }

    static Outcome removed(CoordinatorState s, Entry.ReleaseRemoved e) {
        Optional<Release> known = s.release(e.product(), e.version());
        if (known.isEmpty()) {
            return new Outcome.Rejected("NO_RELEASE");
        }
        Release r = known.get();
        if (needed(s, r)) {
            return new Outcome.Rejected("RELEASE_NEEDED");
        }
        SortedMap<String, Release> releases = new TreeMap<>(s.releases());
        releases.remove(r.key());
        return Ledger.accepted(s.withReleases(releases), e.requestId(), r.sha256());
    }

    static Outcome imported(CoordinatorState s, Entry.NotesImported e) {
        SortedMap<String, NoteRecord> all = byPath(s, e.product());
        e.notes().forEach(n -> all.put(n.getPath(), n));
        long bytes = all.values().stream().mapToLong(NoteRecord::getSizeBytes).sum();
        if (all.size() > CoordinatorState.MAX_NOTES || bytes > CoordinatorState.MAX_NOTES_BYTES) {
            return new Outcome.Rejected("TOO_MANY_NOTES");
        }
        return Ledger.accepted(with(s, e.product(), all), e.requestId(), e.product());
    }

    static Outcome removed(CoordinatorState s, Entry.NotesRemoved e) {
        SortedMap<String, NoteRecord> all = byPath(s, e.product());
        e.paths().forEach(all::remove);
        return Ledger.accepted(with(s, e.product(), all), e.requestId(), e.product());
    }

    static Optional<Outcome> withdrawn(CoordinatorState s, Plan plan) {
        return s.releasesOf(plan.product()).stream()
                .filter(r -> installs(plan, r.version()))
                .flatMap(r -> r.withdrawn().stream().map(w -> (Outcome) new Outcome.Rejected("RELEASE_WITHDRAWN")))
                .findFirst();
    }

    private static boolean needed(CoordinatorState s, Release r) {
        if (s.inOrder().stream().anyMatch(x -> !x.status().ended() && installs(r, x.plan()))) {
            return true;
        }
        SortedMap<String, Plan> newest = new TreeMap<>();
        s.planOrder().stream()
                .flatMap(id -> Optional.ofNullable(s.plans().get(id)).stream())
                .forEach(p -> newest.put(p.cluster(), p));
        return newest.values().stream()
                .anyMatch(p -> installs(r, p) && s.cluster(p.cluster()).isPresent() && !applied(s, p));
    }

    private static boolean applied(CoordinatorState s, Plan plan) {
        return s.rollouts().values().stream().anyMatch(x -> x.plan().id().equals(plan.id()) && lets(x));
    }

    private static boolean lets(RolloutState x) {
        if (x.status() instanceof RolloutStatus.Succeeded) {
            return true;
        }
        boolean back = x.status() instanceof RolloutStatus.RolledBack;
        return x.status().ended()
                && x.nodes().keySet().stream()
                        .allMatch(node -> x.attempts(node, Phase.INSTALL) == 0
                                || (back && x.back().containsKey(node)));
    }

    private static boolean installs(Release r, Plan plan) {
        return plan.product().equals(r.product()) && installs(plan, r.version());
    }

    private static boolean installs(Plan plan, Version version) {
        return !plan.restarts()
                && plan.reload().isEmpty()
                && (plan.to().equals(version) || plan.path().stream().skip(1).anyMatch(version::equals));
    }

    private static CoordinatorState with(CoordinatorState s, Release r) {
        SortedMap<String, Release> releases = new TreeMap<>(s.releases());
        releases.put(r.key(), r);
        return s.withReleases(releases);
    }

    private static CoordinatorState with(CoordinatorState s, String product, SortedMap<String, NoteRecord> all) {
        SortedMap<String, List<NoteRecord>> notes = new TreeMap<>(s.notes());
        if (all.isEmpty()) {
            notes.remove(product);
        } else {
            notes.put(product, List.copyOf(all.values()));
        }
        return s.withNotes(notes);
    }

    private static SortedMap<String, NoteRecord> byPath(CoordinatorState s, String product) {
        SortedMap<String, NoteRecord> all = new TreeMap<>();
        s.notes(product).forEach(n -> all.put(n.getPath(), n));
        return all;
    }
}
