package dev.rota.coordinator.runtime.advice.model;

/** The interruption of the service that a remedy causes. */
public enum Downtime {
    NONE,
    /** An interruption that belongs to the operator's own work, such as the full stop of the rollout that the remedy continues. */
    PLANNED,
    FULL_STOP,
    /** It causes none, but may leave nodes out of service. */
    UNKNOWN
}
