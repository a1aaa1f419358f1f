package dev.rota.coordinator.script;

import java.time.Instant;
import java.util.Optional;

/** The status of a script run. Holds are recorded only in the state of its rollout. */
public sealed interface RunStatus {
    /** When it ended; empty while it has not. */
    default Optional<Instant> endedAt() {
        return Optional.empty();
    }

    /**
     * The first step that is not over begins when the window opens.
     *
     * @param attempt counted from 1
     */
    record Waiting(int attempt, Instant since) implements RunStatus {}

    /**
     * The first step that is not over is being done.
     *
     * @param attempt counted from 1
     * @param asking it is not known yet whether its condition holds
     * @param rollout what it led to; empty: none, or none yet
     * @param since when the attempt began, or when its condition was seen to hold
     */
    record Working(int attempt, boolean asking, String rollout, Instant since) implements RunStatus {}

    /** A step has failed; it is tried again when the same script is run again. */
    record Stopped(ScriptStepResult end) implements RunStatus {}

    /** An operator has ended it; the rollout of its step has not ended yet, or may still begin. */
    record Aborting(Working work, String by, Instant at) implements RunStatus {}

    /** Every step is over. */
    record Succeeded(Instant at) implements RunStatus {
        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    /** Ended by an operator. */
    record Aborted(String by, Instant at) implements RunStatus {
        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }
}
