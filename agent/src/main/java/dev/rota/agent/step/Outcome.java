package dev.rota.agent.step;

/** The final status of a step. */
public enum Outcome {
    /** All actions succeeded and their conditions passed. */
    DONE,
    /** An action failed, or its conditions did not pass in time. */
    FAILED,
    /** A command or the whole step was cut off at its deadline. */
    TIMED_OUT,
    /** Nothing was started. */
    REFUSED
}
