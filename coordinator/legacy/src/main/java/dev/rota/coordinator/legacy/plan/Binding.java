package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public record Binding(String window, AtClose atClose, SortedMap<Phase, Duration> atMost) {
    public Binding {
        atMost = Collections.unmodifiableSortedMap(new TreeMap<>(atMost));
    }

    public enum AtClose {
        FINISH("finish"),
        ROLLBACK("rollback"),
        HOLD("hold");

        private final String label;

        AtClose(String label) {
            this.label = label;
        }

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
