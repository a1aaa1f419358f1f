package dev.rota.agent.step;

import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.text.Text;

/**
 * A step's outcome with its cause and output.
 *
 * @param message one sentence for an operator, at most {@value #MAX_MESSAGE} characters; empty when done
 * @param failedAction title of the action that failed; empty when done
 * @param output last part of the output of that action, at most {@value #MAX_OUTPUT} characters
 */
public record Verdict(Outcome outcome, StepCode code, String message, String failedAction, String output) {
    /** The protocol's limit. */
    public static final int MAX_MESSAGE = 2_000;
    /** The protocol's limit. */
    public static final int MAX_OUTPUT = 32_768;

    private static final int MAX_ACTION = 1_000;

    /** Truncates the message and the action at the end, and the output at the start. */
    public Verdict {
        failedAction = Text.shorten(failedAction, MAX_ACTION);
        message = Text.shorten(message, MAX_MESSAGE);
        output = output.length() <= MAX_OUTPUT ? output : output.substring(output.length() - MAX_OUTPUT);
    }

    public static Verdict done(String output) {
        return new Verdict(Outcome.DONE, StepCode.OK, "", "", output);
    }

    public static Verdict refused(StepCode code, String message) {
        return new Verdict(Outcome.REFUSED, code, message, "", "");
    }

    /** A failure, or a timeout if the code is {@code TIMED_OUT}. */
    public static Verdict failed(StepCode code, String message, String action, String output) {
        Outcome outcome = code == StepCode.TIMED_OUT ? Outcome.TIMED_OUT : Outcome.FAILED;
        return new Verdict(outcome, code, message, action, output);
    }
}
