package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the engine needs of a plan's policy. */
public record Policy(
        FailurePolicy failure,
        Duration mixedLimit,
        Oversight oversight,
        List<Integer> pausesBefore,
        Optional<Binding> binding) {
    public static final Duration DEFAULT_MIXED_LIMIT = Duration.ofHours(24);
}
