package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.engine.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Frozen copy of {@code rollout.MixedVersions} as of journal format 6. */
public record MixedVersions(Instant since, Duration limit) {
    public static Optional<MixedVersions> of(RolloutState s) {
        return s.mixedSince()
                .map(since -> new MixedVersions(since, s.plan().policy().mixedLimit()));
    }

    public static Optional<MixedVersions> of(CoordinatorState s, String cluster) {
        return s.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(cluster))
                .reduce((a, b) -> b)
                .flatMap(MixedVersions::of);
    }

    static Optional<Instant> atStart(CoordinatorState s, RolloutState fresh) {
        long versions =
                fresh.plan().members().stream().map(m -> m.version()).distinct().count();
        return versions < 2
                ? Optional.empty()
                : of(s, fresh.plan().cluster()).map(MixedVersions::since).or(() -> Optional.of(fresh.startedAt()));
    }
}
