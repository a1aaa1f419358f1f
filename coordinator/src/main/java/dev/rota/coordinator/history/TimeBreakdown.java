package dev.rota.coordinator.history;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Splits a rollout's duration into product time, waiting time and overhead.
 *
 * @param productMs time in the product's commands and waiting for the product; of parallel lanes only the longest counts
 * @param heldMs time spent waiting for an operator
 * @param overheadMs all the rest since the start
 */
public record TimeBreakdown(long productMs, long heldMs, long overheadMs) {

    /** The breakdown up to now, or up to the end of an ended rollout. */
    public static TimeBreakdown of(RolloutState s, Instant now) {
        long elapsed = Duration.between(s.startedAt(), endedAt(s, now)).toMillis();
        Map<Integer, Map<String, Long>> lanes = new TreeMap<>();
        for (StepRecord r : s.history()) {
            lanes.computeIfAbsent(r.batch(), b -> new TreeMap<>()).merge(r.node(), r.productMs(), Long::sum);
        }
        long product = lanes.values().stream()
                .mapToLong(b ->
                        b.values().stream().mapToLong(Long::longValue).max().orElse(0))
                .sum();
        long held = s.waited()
                .plus(s.status()
                        .waitsSince()
                        .map(since -> Duration.between(since, now))
                        .filter(d -> !d.isNegative())
                        .orElse(Duration.ZERO))
                .toMillis();
        long cappedHeld = Math.min(held, elapsed);
        long capped = Math.min(product, elapsed - cappedHeld);
        return new TimeBreakdown(capped, cappedHeld, elapsed - cappedHeld - capped);
    }

    private static Instant endedAt(RolloutState s, Instant now) {
        return s.status().endedAt().orElse(now);
    }
}
