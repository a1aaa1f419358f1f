package dev.rota.agent.action.api;

import dev.rota.contract.protocol.StepCode;

/**
 * A failed action. The message is one sentence for an operator that names the subject, the actual value and the
 * expected one.
 */
public final class ActionFailure extends Exception {

    private final StepCode code;
    private final String output;

    public ActionFailure(StepCode code, String message) {
        this(code, message, "");
    }

    public ActionFailure(StepCode code, String message, String output) {
        super(message);
        this.code = code;
        this.output = output;
    }

    public StepCode code() {
        return code;
    }

    /** The output of the command or endpoint; may be empty. */
    public String output() {
        return output;
    }

    public String message() {
        return String.valueOf(getMessage());
    }
}
