package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Labelled;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Binds a plan to a maintenance window.
 *
 * @param window the window's name; empty for any window that covers the plan
 * @param atClose the action if a turn is in progress when the window closes
 * @param atMost the time reserved for each phase before the window closes
 */
public record WindowBinding(String window, AtClose atClose, SortedMap<Phase, Duration> atMost) {
    public WindowBinding {
        atMost = Collections.unmodifiableSortedMap(new TreeMap<>(atMost));
    }

    /** The action if a turn is in progress when the window closes. */
    public enum AtClose implements Labelled {
        /** The turn continues until the node serves. */
        FINISH,
        /** The turn is rolled back, and the rollout ends. */
        ROLLBACK,
        /** The rollout waits for an operator. */
        HOLD;

        public static Optional<AtClose> of(String label) {
            return Labelled.find(values(), label);
        }
    }
}
