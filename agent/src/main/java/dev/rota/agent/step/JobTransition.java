package dev.rota.agent.step;

/** The result of applying an event to a step: a new state or a rejection. */
public sealed interface JobTransition {
    /** The event is valid and leads to this state. */
    record To(JobState state) implements JobTransition {}

    /** The event is invalid in the current state, which is unchanged. */
    record Rejected(String reason) implements JobTransition {}
}
