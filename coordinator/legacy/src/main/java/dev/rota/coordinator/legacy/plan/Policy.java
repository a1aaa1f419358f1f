package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.Optional;

/** Frozen copy of {@code domain.Policy} as of journal format 6. */
public record Policy(
        FailurePolicy failure, Duration mixedLimit, Oversight oversight, Turns turns, Optional<Binding> binding) {
    public static final Duration DEFAULT_MIXED_LIMIT = Duration.ofHours(24);

    public static final Policy DEFAULT = new Policy(FailurePolicy.DEFAULT);

    public Policy(FailurePolicy failure) {
        this(failure, DEFAULT_MIXED_LIMIT);
    }

    public Policy(FailurePolicy failure, Duration mixedLimit) {
        this(failure, mixedLimit, Oversight.none(), Turns.PLAIN, Optional.empty());
    }
}
