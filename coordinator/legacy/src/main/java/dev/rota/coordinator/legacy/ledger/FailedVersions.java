package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.FailedVersion;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

public final class FailedVersions {
    private FailedVersions() {}

    public static List<FailedVersion> of(CoordinatorState s, String cluster, String product) {
        Map<Version, FailedVersion> failed = new TreeMap<>();
        s.inOrder().stream()
                .filter(r ->
                        r.plan().cluster().equals(cluster) && r.plan().product().equals(product))
                .forEach(r -> {
                    if (r.status() instanceof RolloutStatus.Succeeded) {
                        r.plan().path().stream().skip(1).forEach(failed::remove);
                    }
                    failed(r).ifPresent(f -> failed.put(f.version(), f));
                });
        return List.copyOf(failed.values());
    }

    static boolean remembers(CoordinatorState s, RolloutState r) {
        return failed(r)
                .filter(f -> of(s, r.plan().cluster(), r.plan().product()).contains(f))
                .isPresent();
    }

    private static Optional<FailedVersion> failed(RolloutState r) {
        if (r.status() instanceof RolloutStatus.Succeeded s
                && r.plan().operation().equals("rollback")) {
            return r.plan()
                    .hops()
                    .get(0)
                    .takesBack()
                    .map(t -> new FailedVersion(
                            r.plan().from(), r.id(), s.at(), "rollout " + t.rollout() + " was taken back"));
        }
        return !r.plan().staysAsItIs() && r.status() instanceof RolloutStatus.RolledBack b
                ? r.back().values().stream()
                        .filter(t -> !t.steps().isEmpty())
                        .findFirst()
                        .map(t -> new FailedVersion(r.hop().to(), r.id(), b.at(), t.why()))
                : Optional.empty();
    }
}
