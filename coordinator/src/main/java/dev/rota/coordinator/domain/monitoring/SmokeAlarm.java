package dev.rota.coordinator.domain.monitoring;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A smoke test that keeps failing while no rollout judges it.
 *
 * @param test {@code TITLE} or {@code TITLE/ITEM}; an item may quote the product
 * @param cause as the first node reported it; it may quote the product
 * @param since when it was first seen to fail
 * @param change the rollout shortly after which it began to fail; empty if there is none
 */
public record SmokeAlarm(
        String title, String test, SortedSet<String> nodes, String cause, Instant since, String change) {
    public SmokeAlarm {
        nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }

    public SmokeAlarm on(SortedSet<String> others) {
        return new SmokeAlarm(title, test, others, cause, since, change);
    }
}
