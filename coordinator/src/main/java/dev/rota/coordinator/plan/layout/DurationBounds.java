package dev.rota.coordinator.plan.layout;

import dev.rota.contract.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Upper estimates for the parts of a turn, based on past rollouts.
 *
 * @param phases what the steps of a phase may take
 * @param settling the time a node may need to become healthy beyond the gate's fixed waits, if known
 */
public record DurationBounds(SortedMap<Phase, Duration> phases, Optional<Duration> settling) {
    /** No rollout is remembered. */
    public static final DurationBounds NONE = new DurationBounds(new TreeMap<>(), Optional.empty());

    /** Copies the map. */
    public DurationBounds {
        phases = Collections.unmodifiableSortedMap(new TreeMap<>(phases));
    }
}
