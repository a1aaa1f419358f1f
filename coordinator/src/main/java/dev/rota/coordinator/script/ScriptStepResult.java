package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.Optional;

/**
 * The outcome of a script step.
 *
 * @param attempt the last attempt, counted from 1
 * @param code a stable code for why it failed or was skipped; empty on success
 * @param said a message for the operator; may be empty
 * @param rollout the rollout that it started; empty if none
 * @param from when the attempt began
 */
public record ScriptStepResult(
        int attempt, Outcome outcome, String code, String said, String rollout, Instant from, Instant to) {
    /** How the step ended. */
    public enum Outcome {
        DONE("done"),
        /** Its condition did not hold. */
        SKIPPED("skipped"),
        FAILED("failed");

        private final String label;

        Outcome(String label) {
            this.label = label;
        }

        /** The name in reports and in the journal. */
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
