package dev.rota.agent.step;

/** The result of applying an event to a step: a new state or a rejection. */
public sealed interface JobTransition {
    /** The event fits; this is the state after it. */
    record To(JobState state) implements JobTransition {}

    /** The event does not fit the state, which stays as it was. */
    record Rejected(String reason) implements JobTransition {}
}
