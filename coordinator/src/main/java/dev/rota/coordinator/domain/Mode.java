package dev.rota.coordinator.domain;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/** The rollout mode: soft (node by node) or full stop. */
public enum Mode implements Labelled {
    /** Node by node; the service stays up. */
    SOFT,
    /** Stop all, change all, start all. */
    FULL_STOP;

    public static Optional<Mode> of(String label) {
        return Labelled.find(values(), label);
    }

    public static Mode softIf(boolean soft) {
        return soft ? SOFT : FULL_STOP;
    }
}
