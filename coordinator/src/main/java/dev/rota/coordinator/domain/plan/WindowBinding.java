package dev.rota.coordinator.domain.plan;

import dev.rota.contract.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Binds a plan to a maintenance window.
 *
 * @param window its name; empty: any that is about the plan
 * @param atClose what becomes of a node that is still in its turn when the window closes
 * @param atMost the time reserved for each phase before the window closes
 */
public record WindowBinding(String window, AtClose atClose, SortedMap<Phase, Duration> atMost) {
    /** Copies the map. */
    public WindowBinding {
        atMost = Collections.unmodifiableSortedMap(new TreeMap<>(atMost));
    }

    /** What becomes of a node whose turn is not over when the window closes. */
    public enum AtClose {
        /** Its turn goes on until it serves. */
        FINISH("finish"),
        /** Its turn is taken back, and the rollout ends. */
        ROLLBACK("rollback"),
        /** The rollout waits for a person. */
        HOLD("hold");

        private final String label;

        AtClose(String label) {
            this.label = label;
        }

        /** The word on the command line and in plans. */
        public String label() {
            return label;
        }

        /** The one with that word. */
        public static Optional<AtClose> of(String label) {
            for (AtClose a : values()) {
                if (a.label.equals(label)) {
                    return Optional.of(a);
                }
            }
            return Optional.empty();
        }
    }
}
