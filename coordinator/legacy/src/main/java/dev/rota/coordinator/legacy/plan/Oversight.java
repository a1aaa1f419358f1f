package dev.rota.coordinator.legacy.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

public record Oversight(
        Optional<ProbePlan> probe,
        Budget budget,
        List<BlockerPlan> blockers,
        Duration blockedLimit,
        Optional<Duration> between) {
    public static final Duration BLOCKED_LIMIT = Duration.ofHours(1);

    public Duration betweenStable() {
        return between.orElse(Duration.ZERO);
    }

    public static Oversight none() {
        return new Oversight(Optional.empty(), Budget.none(), List.of(), BLOCKED_LIMIT, Optional.empty());
    }
}
