package dev.rota.coordinator.legacy.script;

import java.time.Instant;
import java.util.Optional;

public record StepEnd(
        int attempt, Outcome outcome, String code, String said, String rollout, Instant from, Instant to) {
    public enum Outcome {
        DONE("done"),
        SKIPPED("skipped"),
        FAILED("failed");

        private final String label;

        Outcome(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        public static Optional<Outcome> of(String label) {
            for (Outcome o : values()) {
                if (o.label.equals(label)) {
                    return Optional.of(o);
                }
            }
            return Optional.empty();
        }
    }
}
