package dev.rota.coordinator.plan.layout;

import dev.rota.contract.protocol.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Upper estimates for the parts of a turn, based on past rollouts.
 *
 * @param phases the upper estimate for a step of each phase
 * @param settling the time a node may need to become healthy beyond the gate's fixed waits, if known
 */
public record DurationBounds(SortedMap<Phase, Duration> phases, Optional<Duration> settling) {
    /** The bounds when there is no history. */
    public static final DurationBounds NONE = new DurationBounds(new TreeMap<>(), Optional.empty());

    public DurationBounds {
        phases = Collections.unmodifiableSortedMap(new TreeMap<>(phases));
    }
}
