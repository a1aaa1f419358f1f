package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies or rejects entries that change releases and notes. */
final class CatalogueEntries {
    private CatalogueEntries() {}

    static Outcome added(CoordinatorState s, Entry.ReleaseAdded e) {
        Release r = e.release();
        Optional<Release> known = s.release(r.product(), r.version());
        if (known.isPresent()) {
            boolean same = known.get().artifact().sha256().equals(r.artifact().sha256())
                    && known.get().soft().equals(r.soft())
                    && known.get().reason().equals(r.reason())
                    && known.get().follows().equals(r.follows())
                    && known.get().released().equals(r.released());
            return same
                    ? new Outcome.Accepted(s, known.get().key())
                    : new Outcome.Rejected(
                            RefusalCode.RELEASE_EXISTS,
                            r.product() + " " + r.version()
                                    + " is already in the catalogue with different content, artifact "
                                    + known.get().artifact().sha256() + "; releases are immutable");
        }
        if (s.releases().size() >= CoordinatorState.MAX_RELEASES) {
            return new Outcome.Rejected(
                    RefusalCode.TOO_MANY_RELEASES,
                    "the catalogue has " + s.releases().size() + " releases, which is the limit; "
                            + "remove one with 'rota releases remove'");
        }
        Optional<Release.Withdrawal> earlier = s.registry().releases().vetoes(r.product(), "").stream()
                .filter(v -> v.version().equals(r.version())
                        && (v.cause() == ReleaseVeto.Cause.WITHDRAWN
                                || r.addedBy().equals(ReleasePolicy.AUTHOR)))
                .map(ReleaseVeto::withdrawal)
                .findFirst();
        ReleaseRecords records = s.registry().releases().lifted(r.product(), "", r.version());
        CoordinatorState after = with(s, earlier.map(r::withdrawn).orElse(r));
        return CoordinatorStateMachine.accepted(
                records.equals(s.registry().releases())
                        ? after
                        : after.with(s.registry().withReleases(records)),
                e.requestId(),
                r.key());
    }

    static Outcome withdrawn(CoordinatorState s, Entry.ReleaseWithdrawn e) {
        Optional<Release> known = s.release(e.product(), e.version());
        if (known.isEmpty()) {
            ReleaseVeto veto = new ReleaseVeto(
                    e.product(), "", e.version(), ReleaseVeto.Cause.WITHDRAWN, e.reason(), e.by(), e.at());
            return Withdrawals.possible(s, e.product(), e.version())
                    ? CoordinatorStateMachine.accepted(with(s, veto), e.requestId(), e.product() + "/" + e.version())
                    : none(e.product(), e.version());
        }
        Release r = known.get();
        boolean same = r.withdrawn().filter(w -> w.reason().equals(e.reason())).isPresent();
        return same
                ? new Outcome.Accepted(s, r.key())
                : CoordinatorStateMachine.accepted(
                        asking(with(s, r.withdrawn(new Release.Withdrawal(e.reason(), e.by(), e.at()))), r, e),
                        e.requestId(),
                        r.key());
    }

    /**
     * Adds a manual step before each pending hop to the withdrawn release. A rollout waiting for the calendar within that hop gets it at
     * once.
     */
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

    /** Excludes a waiting rollout that has changed nothing, because its plan is now stale. */
    private static boolean waitsInTheMidst(RolloutState x) {
        return x.status() instanceof RolloutStatus.WaitingForCalendar
                && x.rollbacks().isEmpty()
                && !x.untouched();
    }

    private static ManualStep withdrawnStep(PlannedHop hop, Entry.ReleaseWithdrawn e) {
        return new ManualStep(
                "w" + hop.to().text(),
                hop.firstBatch(),
                "release " + hop.to() + " was withdrawn by " + e.by() + ": " + e.reason()
                        + "; confirm to install it anyway, or abort",
                List.of(),
                Optional.empty());
    }

    /** The outcome's subject is the digest of the artifact, which may now be deleted. */
    static Outcome removed(CoordinatorState s, Entry.ReleaseRemoved e) {
        Optional<Release> known =
                s.release(e.product(), e.version()).or(() -> Withdrawals.unfetched(s, e.product(), e.version()));
        if (known.isEmpty()) {
            return none(e.product(), e.version());
        }
        Release r = known.get();
        Optional<String> need = r.hasFile() ? need(s, r) : Optional.empty();
        if (need.isPresent()) {
            return new Outcome.Rejected(
                    RefusalCode.RELEASE_NEEDED, r.product() + " " + r.version() + " is still needed: " + need.get());
        }
        SortedMap<String, Release> releases = new TreeMap<>(s.releases());
        releases.remove(r.key());
        CoordinatorState after = r.withdrawn()
                .map(w -> with(s, ReleaseVeto.of(r.product(), r.version(), ReleaseVeto.Cause.REMOVED, w)))
                .orElse(s);
        return CoordinatorStateMachine.accepted(
                after.withReleases(releases), e.requestId(), r.artifact().sha256());
    }

    static Outcome imported(CoordinatorState s, Entry.NotesImported e) {
        SortedMap<String, NoteRef> all = byPath(s, e.product());
        e.notes().forEach(n -> all.put(n.path(), n));
        Optional<Outcome.Rejected> tooMuch = NoteLimits.exceeded(e.product(), all.values());
        if (tooMuch.isPresent()) {
            return tooMuch.get();
        }
        return CoordinatorStateMachine.accepted(with(s, e.product(), all), e.requestId(), e.product());
    }

    static Outcome removed(CoordinatorState s, Entry.NotesRemoved e) {
        SortedMap<String, NoteRef> all = byPath(s, e.product());
        e.paths().forEach(all::remove);
        return CoordinatorStateMachine.accepted(with(s, e.product(), all), e.requestId(), e.product());
    }

    /** Rejects a plan that installs a release withdrawn after planning. */
    static Optional<Outcome> withdrawn(CoordinatorState s, Plan plan) {
        return s.releasesOf(plan.product()).stream()
                .filter(r -> installs(plan, r.version()))
                .flatMap(r -> r.withdrawn().stream().map(w -> (Outcome) new Outcome.Rejected(
                        RefusalCode.RELEASE_WITHDRAWN,
                        r.product() + " " + r.version() + " was withdrawn after the plan was made: " + w.reason())))
                .findFirst();
    }

    /** Describes what still needs a release: an active rollout, or a cluster's newest plan that is unapplied or only partly applied. */
    private static Optional<String> need(CoordinatorState s, Release r) {
        Optional<String> rollout = s.inOrder().stream()
                .filter(x -> !x.status().ended() && installs(r, x.plan()))
                .findFirst()
                .map(x -> "rollout " + x.id() + " of cluster " + x.plan().cluster() + " is "
                        + x.status().label() + " and installs it; let it end first");
        if (rollout.isPresent()) {
            return rollout;
        }
        SortedMap<String, Plan> newest = new TreeMap<>();
        s.planOrder().stream()
                .flatMap(id -> Optional.ofNullable(s.plans().get(id)).stream())
                .forEach(p -> newest.put(p.cluster(), p));
        boolean unusable = r.withdrawn().isPresent() || s.registry().releases().replaced(r);
        // Removing and adding a withdrawn release is the only way to finish its interrupted migration.
        return newest.values().stream()
                .filter(p -> r.withdrawn().isEmpty()
                        || !DataRecords.of(s, p.cluster()).awaitsMigration(r.version()))
                .filter(p -> !unusable
                        || s.rollouts().values().stream()
                                .anyMatch(x -> x.plan().id().equals(p.id()))
                        || p.operation().recovers())
                .filter(p ->
                        installs(r, p) && s.inventory().cluster(p.cluster()).isPresent() && !applied(s, p))
                .findFirst()
                .map(p -> "plan " + p.shortId() + " of cluster " + p.cluster()
                        + " installs it and has not been completed; "
                        + (p.createdBy().equals(ReleasePolicy.AUTHOR) && !unusable
                                ? "to keep the release policy from it, run 'rota releases withdraw " + r.product() + " "
                                        + r.version() + " --reason TEXT'"
                                : "apply it, or make another plan for the cluster"));
    }

    private static boolean applied(CoordinatorState s, Plan plan) {
        return s.rollouts().values().stream().anyMatch(x -> x.plan().id().equals(plan.id()) && lets(x));
    }

    /** Whether a rollout has ended without leaving a node partly upgraded, so that its plan cannot be applied again. */
    private static boolean lets(RolloutState x) {
        if (x.status() instanceof RolloutStatus.Succeeded) {
            return true;
        }
        boolean back = x.status() instanceof RolloutStatus.RolledBack;
        return x.status().ended()
                && x.nodes().keySet().stream()
                        .allMatch(node -> x.attempts(node, Phase.INSTALL) == 0
                                || (back && x.rollbacks().containsKey(node)));
    }

    private static boolean installs(Release r, Plan plan) {
        return plan.product().equals(r.product()) && installs(plan, r.version());
    }

    private static boolean installs(Plan plan, Version version) {
        return !plan.operation().restartsInPlace()
                && plan.reload().isEmpty()
                && plan.reconfiguration().isEmpty()
                && (plan.to().equals(version) || plan.path().stream().skip(1).anyMatch(version::equals));
    }

    private static Outcome none(String product, Version version) {
        return new Outcome.Rejected(RefusalCode.NO_RELEASE, "there is no release " + version + " of " + product);
    }

    private static CoordinatorState with(CoordinatorState s, ReleaseVeto veto) {
        return s.with(s.registry().withReleases(s.registry().releases().with(veto)));
    }

    private static CoordinatorState with(CoordinatorState s, Release r) {
        SortedMap<String, Release> releases = new TreeMap<>(s.releases());
        releases.put(r.key(), r);
        return s.withReleases(releases);
    }

    private static CoordinatorState with(CoordinatorState s, String product, SortedMap<String, NoteRef> all) {
        SortedMap<String, List<NoteRef>> notes = new TreeMap<>(s.notes());
        if (all.isEmpty()) {
            notes.remove(product);
        } else {
            notes.put(product, List.copyOf(all.values()));
        }
        return s.withNotes(notes);
    }

    private static SortedMap<String, NoteRef> byPath(CoordinatorState s, String product) {
        SortedMap<String, NoteRef> all = new TreeMap<>();
        s.notes(product).forEach(n -> all.put(n.path(), n));
        return all;
    }
}
