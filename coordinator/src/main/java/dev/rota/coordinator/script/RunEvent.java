package dev.rota.coordinator.script;

import java.time.Instant;

/** An input to the script run state machine, timestamped by the leader. */
public sealed interface RunEvent {
    /** The time by the leader's clock. */
    Instant at();

    /** The window is open, and the cluster is free. */
    record Opened(Instant at) implements RunEvent {}

    /** The calendar or other work on the cluster keeps the step from starting, or the step's stale rollout was ended. */
    record Closed(Instant at) implements RunEvent {}

    /** A command or an undo is about to start, or has ended. */
    record CommandChanged(CommandRun command, Instant at) implements RunEvent {}

    /** The run must stop at its step, even if that tolerates failures. */
    record Halted(String code, String said, Instant at) implements RunEvent {}

    /** An operator asks for the failed undo commands to be repeated. */
    record UndoRetried(String by, Instant at) implements RunEvent {}

    /** The condition of the step holds. */
    record ConditionHeld(Instant at) implements RunEvent {}

    /** The step has started a rollout. */
    record RolloutBegun(String rollout, Instant at) implements RunEvent {}

    /**
     * The step has finished.
     *
     * @param code a stable code for why it failed or was skipped
     */
    record TaskEnded(ScriptStepResult.Outcome outcome, String code, String said, Instant at) implements RunEvent {}

    /** An operator reruns the script, which may be edited from the failed step on. */
    record Resumed(Script script, String by, Instant at) implements RunEvent {}

    /** An operator has confirmed a manual task, a command with an unknown outcome, or the repair of a failed clean-up. */
    record Confirmed(String by, Instant at) implements RunEvent {}

    /** An operator aborts the run. */
    record Aborted(String by, Instant at) implements RunEvent {}
}
