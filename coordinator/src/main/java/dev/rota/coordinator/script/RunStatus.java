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
     * The current step is waiting for the window to open, or for its cluster.
     *
     * @param attempt counted from 1
     */
    record Waiting(int attempt, Instant since) implements RunStatus {}

    /**
     * The current step is executing.
     *
     * @param attempt counted from 1
     * @param asking whether its condition is still being evaluated
     * @param rollout the rollout that it started; empty if none
     * @param since when the attempt began, or when its condition was seen to hold
     */
    record Working(int attempt, boolean asking, String rollout, Instant since) implements RunStatus {}

    /** A step has failed. Rerunning the script retries it. */
    record Stopped(ScriptStepResult end) implements RunStatus {}

    /** An operator has aborted the run, but the step's rollout has not ended or may still start. */
    record Aborting(Working work, String by, Instant at) implements RunStatus {}

    /** The run is about to end or stop, and first runs its undo commands. */
    record Undoing(Instant since) implements RunStatus {}

    /**
     * All steps have finished, but an undo command or a step under {@code finally} has failed.
     *
     * @param acknowledgedBy the operator who has dealt with that; empty until then
     */
    record Failed(Instant at, String acknowledgedBy) implements RunStatus {
        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    /** All steps have finished. */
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
