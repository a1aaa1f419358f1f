package dev.rota.agent.job.rehearsal;

import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;

/** Why a rehearsal ends without passing. */
final class RehearsalFailure extends Exception {
    static final String NO_ISOLATION = "NO_ISOLATION";
    static final String UNSUPPORTED = "UNSUPPORTED";
    static final String MEMORY_LIMIT = "MEMORY_LIMIT";
    static final String CANCELLED = "CANCELLED";
    static final String LOST = "LOST";

    private final RehearsalOutcome outcome;
    private final String code;
    private final String output;

    RehearsalFailure(RehearsalOutcome outcome, String code, String message, String output) {
        super(message);
        this.outcome = outcome;
        this.code = code;
        this.output = output;
    }

    static RehearsalFailure failed(String code, String message) {
        return new RehearsalFailure(RehearsalOutcome.REHEARSAL_OUTCOME_FAILED, code, message, "");
    }

    static RehearsalFailure refused(String code, String message) {
        return new RehearsalFailure(RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED, code, message, "");
    }

    static RehearsalFailure interrupted(String code, String message) {
        return new RehearsalFailure(RehearsalOutcome.REHEARSAL_OUTCOME_INTERRUPTED, code, message, "");
    }

    RehearsalFailure causedBy(Exception cause) {
        initCause(cause);
        return this;
    }

    RehearsalResult.Builder into(RehearsalResult.Builder result) {
        return result.setOutcome(outcome)
                .setCode(code)
                .setMessage(String.valueOf(getMessage()))
                .setOutputTail(output);
    }
}
