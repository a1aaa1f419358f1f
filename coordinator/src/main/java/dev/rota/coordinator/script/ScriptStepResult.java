package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.Optional;

/**
 * The outcome of a script step.
 *
 * @param attempt counted from 1: the last one
 * @param code stable word for why it failed or was left out; empty: it is done
 * @param said a message for the operator; may be empty
 * @param rollout the rollout it led to; empty: none
 * @param from when the attempt began
 */
public record ScriptStepResult(
        int attempt, Outcome outcome, String code, String said, String rollout, Instant from, Instant to) {
    /** What became of it. */
    public enum Outcome {
        DONE("done"),
        /** Its condition did not hold. */
        SKIPPED("skipped"),
        FAILED("failed");

        private final String label;

        Outcome(String label) {
            this.label = label;
        }

        /** The word in reports and in the journal. */
        public String label() {
            return label;
        }

        /** The one with that word. */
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
