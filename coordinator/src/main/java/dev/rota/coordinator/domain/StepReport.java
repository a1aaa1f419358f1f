package dev.rota.coordinator.domain;

import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Labelled;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of a step, as reported by its agent.
 *
 * @param code the name of a {@link StepCode} when not done; text, so that the code of a newer agent is kept
 * @param message one sentence for an operator
 * @param outputTail the end of the commands' output
 * @param tookMs total duration on the agent
 * @param commandMs time spent in the product's own commands
 * @param waitMs time spent waiting for the product to reach the requested state
 * @param facts what the step found, by name
 */
public record StepReport(
        Outcome outcome,
        String code,
        String message,
        String failedAction,
        String outputTail,
        long tookMs,
        long commandMs,
        long waitMs,
        SortedMap<String, String> facts) {
    public StepReport {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    /** How a step ended. */
    public enum Outcome implements Labelled {
        DONE,
        FAILED,
        TIMED_OUT,
        REFUSED
    }

    /** The cause, if this version knows the code. */
    public Optional<StepCode> cause() {
        return StepCode.of(code);
    }
}
