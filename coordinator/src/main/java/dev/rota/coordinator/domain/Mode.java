package dev.rota.coordinator.domain;

import java.util.Arrays;
import java.util.Optional;

/** The rollout mode: soft (node by node) or full stop. */
public enum Mode {
    /** Node by node; the service stays up. */
    SOFT("soft"),
    /** Stop all, change all, start all. */
    FULL_STOP("full-stop");

    private final String label;

    Mode(String label) {
        this.label = label;
    }

    /** The name used on the command line and in reports. */
    public String label() {
        return label;
    }

    public static Optional<Mode> of(String label) {
        return Arrays.stream(values()).filter(m -> m.label.equals(label)).findFirst();
    }

    public static Mode softIf(boolean soft) {
        return soft ? SOFT : FULL_STOP;
    }
}
