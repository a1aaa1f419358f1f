package dev.rota.coordinator.script;

import java.time.Instant;

/** An input to the script run state machine, timestamped by the leader. */
public sealed interface RunEvent {
    /** When, by the leader's clock. */
    Instant at();

    /** The window is open. */
    record Opened(Instant at) implements RunEvent {}

    /** The condition of the step holds. */
    record ConditionHeld(Instant at) implements RunEvent {}

    /** The step has led to a rollout. */
    record RolloutBegun(String rollout, Instant at) implements RunEvent {}

    /**
     * The step is over.
     *
     * @param code stable word for why it is not done
     */
    record TaskEnded(ScriptStepResult.Outcome outcome, String code, String said, Instant at) implements RunEvent {}

    /** An operator runs the script again, which may have been changed from the step on that has failed. */
    record Resumed(Script script, String by, Instant at) implements RunEvent {}

    /** A person has done what only a person can do. */
    record Confirmed(String by, Instant at) implements RunEvent {}

    /** An operator ends it. */
    record Aborted(String by, Instant at) implements RunEvent {}
}
