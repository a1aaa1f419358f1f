package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.FailedVersion;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Derives the versions a cluster was rolled back from. */
public final class FailedVersions {
    private FailedVersions() {}

    /** A cluster's failed versions, except those that a later rollout installed successfully. */
    public static List<FailedVersion> of(CoordinatorState s, String cluster, String product) {
        Map<Version, FailedVersion> failed = new TreeMap<>();
        s.rolloutsOf(cluster).filter(r -> r.plan().product().equals(product)).forEach(r -> {
            if (r.status() instanceof RolloutStatus.Succeeded) {
                r.plan().path().stream().skip(1).forEach(failed::remove);
            }
            failed(r).ifPresent(f -> failed.put(f.version(), f));
        });
        return List.copyOf(failed.values());
    }

    /** Whether a rollout is the evidence for a failed version and must therefore be retained. */
    static boolean remembers(CoordinatorState s, RolloutState r) {
        return failed(r)
                .filter(f -> of(s, r.plan().cluster(), r.plan().product()).contains(f))
                .isPresent();
    }

    /** A rollout that ended before any node was rolled back does not mark its version as failed. */
    private static Optional<FailedVersion> failed(RolloutState r) {
        if (r.status() instanceof RolloutStatus.Succeeded s && r.plan().operation() instanceof Operation.Rollback) {
            return r.plan()
                    .hops()
                    .get(0)
                    .rollbackOf()
                    .map(t -> new FailedVersion(
                            r.plan().from(), r.id(), s.at(), "rollout " + t.rollout() + " was rolled back"));
        }
        return !r.plan().operation().keepsReleaseAndData() && r.status() instanceof RolloutStatus.RolledBack b
                ? r.rollbacks().values().stream()
                        .filter(t -> !t.steps().isEmpty())
                        .findFirst()
                        .map(t -> new FailedVersion(r.hop().to(), r.id(), b.at(), t.why()))
                : Optional.empty();
    }
}
