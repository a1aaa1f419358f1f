package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

public record Oversight(
        Optional<ProbePlan> probe,
        Budget budget,
        List<BlockerPlan> blockers,
        Duration blockedLimit,
        Optional<Duration> between,
        List<Known> known) {
    public static final Duration BLOCKED_LIMIT = Duration.ofHours(1);

    public Oversight {
        blockers = List.copyOf(blockers);
        known = List.copyOf(known);
    }

    public Duration betweenStable() {
        return between.orElse(Duration.ZERO);
    }

    public static Oversight none() {
        return new Oversight(Optional.empty(), Budget.none(), List.of(), BLOCKED_LIMIT, Optional.empty(), List.of());
    }
}
