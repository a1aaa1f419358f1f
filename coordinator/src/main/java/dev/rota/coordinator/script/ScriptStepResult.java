package dev.rota.coordinator.script;

import dev.rota.contract.text.Labelled;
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
    public enum Outcome implements Labelled {
        DONE,
        /** Its condition did not hold, or its work needs an operator. */
        SKIPPED,
        FAILED;

        public static Optional<Outcome> of(String label) {
            return Labelled.find(values(), label);
        }
    }
}
