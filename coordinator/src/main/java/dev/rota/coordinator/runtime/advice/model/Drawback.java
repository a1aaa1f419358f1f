package dev.rota.coordinator.runtime.advice.model;

/** A reason to offer a remedy only as a last resort. */
public enum Drawback {
    /** The same work has shown in production that it does not help. */
    REFUTED,
    /** It continues without a backup, a gate or evidence that protects the data. */
    GIVES_UP_SAFEGUARD,
    /** Something that it needs is gone or outdated, and is unlikely to come back. */
    OBSTRUCTED,
    /** It returns a node to the release that the operator is rolling back. */
    REVERSES_ROLLBACK,
    /** It relies on data that may be damaged, where a restore would not. */
    RISKS_DATA,
    /** It ends the rollout, and leaves the cause or unfinished work behind. */
    LEAVES_TROUBLE
}
