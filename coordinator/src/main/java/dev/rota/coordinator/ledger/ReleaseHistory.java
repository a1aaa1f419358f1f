package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The releases that a cluster has installed, and those that its operators have turned down. */
public final class ReleaseHistory {
    /** The upgrades, downgrades and rollbacks, oldest first. */
    private final List<RolloutState> changes;

    private final List<ReleaseVeto> stored;

    public ReleaseHistory(CoordinatorState s, String cluster, String product) {
        stored = s.registry().releases().vetoes(product, cluster);
        changes = s.rolloutsOf(cluster)
                .filter(r -> r.plan().product().equals(product))
                .filter(ReleaseHistory::isChange)
                .toList();
    }

    private static boolean isChange(RolloutState r) {
        boolean replaced = r.status() instanceof RolloutStatus.Aborted aborted && aborted.replaced();
        return r.status().ended()
                && !replaced
                && !r.plan().operation().keepsReleaseAndData()
                && !r.plan().from().equals(r.plan().to());
    }

    /**
     * The vetoes in force, by release. A rollout that installs a release lifts its veto.
     *
     * @param running the newest release on the cluster's nodes
     */
    public NavigableMap<Version, ReleaseVeto> vetoes(Version running) {
        NavigableMap<Version, ReleaseVeto> all = new TreeMap<>();
        for (RolloutState r : changes) {
            for (Version release : r.plan().path().stream().sorted().skip(1).toList()) {
                if (upgraded(r)) {
                    all.remove(release);
                } else {
                    all.put(release, veto(r, release, ReleaseVeto.Cause.ROLLED_BACK, "rollout "));
                }
            }
        }
        stored.stream()
                .filter(v -> v.version().compareTo(running) > 0
                        || installing(v.version()).noneMatch(r -> r.startedAt().isAfter(v.at())))
                .forEach(v -> all.putIfAbsent(v.version(), v));
        // Also a step back that no leader has watched.
        changes.stream()
                .filter(r -> upgraded(r) && r.plan().to().compareTo(running) > 0)
                .forEach(r -> all.putIfAbsent(
                        r.plan().to(), veto(r, r.plan().to(), ReleaseVeto.Cause.REVERTED, "after rollout ")));
        return all;
    }

    private static ReleaseVeto veto(RolloutState r, Version release, ReleaseVeto.Cause cause, String prefix) {
        return new ReleaseVeto(
                r.plan().product(),
                r.plan().cluster(),
                release,
                cause,
                prefix + r.id(),
                "",
                r.status().endedAt().orElseThrow());
    }

    /** The plans of the successful upgrades that have installed the release, as their target or on the way. */
    public List<Plan> upgradesThrough(Version release) {
        return installing(release).map(RolloutState::plan).toList();
    }

    private Stream<RolloutState> installing(Version release) {
        return changes.stream().filter(r -> upgraded(r) && r.plan().path().indexOf(release) > 0);
    }

    /** Whether the rollout must stay in the history, so that no policy tries its release again. */
    static boolean remembers(CoordinatorState s, RolloutState r) {
        if (!isChange(r) || upgraded(r)) {
            return false;
        }
        Version release = Collections.max(r.plan().path());
        return new ReleaseHistory(s, r.plan().cluster(), r.plan().product())
                .changes.stream()
                        .dropWhile(other -> !other.id().equals(r.id()))
                        .skip(1)
                        .noneMatch(later -> later.plan().to().equals(release)
                                || (upgraded(later) && later.plan().to().compareTo(release) > 0));
    }

    private static boolean upgraded(RolloutState r) {
        return r.status() instanceof RolloutStatus.Succeeded
                && r.plan().to().compareTo(r.plan().from()) > 0;
    }
}
