package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.text.Labelled;

/** The interruption of the service that a remedy causes. */
public enum Downtime implements Labelled {
    NONE,
    /** An interruption that belongs to the operator's own work, such as the full stop of the rollout that the remedy continues. */
    PLANNED,
    FULL_STOP,
    /** It causes none, but may leave nodes out of service. */
    UNKNOWN
}
