package dev.rota.agent.action.api;

import dev.rota.contract.StepCode;

/**
 * A failed action. The message is one sentence for an operator that names the subject, the actual value and the
 * expected one.
 */
public final class ActionFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final StepCode code;
    private final String output;

    /** A failure without output. */
    public ActionFailure(StepCode code, String message) {
        this(code, message, "");
    }

    /** A failure with the output that shows it. */
    public ActionFailure(StepCode code, String message, String output) {
        super(message);
        this.code = code;
        this.output = output;
    }

    /** The machine-readable cause. */
    public StepCode code() {
        return code;
    }

    /** Output of the command or endpoint; may be empty. */
    public String output() {
        return output;
    }

    /** The message; never missing. */
    public String message() {
        return String.valueOf(getMessage());
    }
}
