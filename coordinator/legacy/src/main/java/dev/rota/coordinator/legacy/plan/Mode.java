package dev.rota.coordinator.legacy.plan;

import java.util.Arrays;
import java.util.Optional;

public enum Mode {
    SOFT("soft"),
    FULL_STOP("full-stop");

    private final String label;

    Mode(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static Optional<Mode> of(String label) {
        return Arrays.stream(values()).filter(m -> m.label.equals(label)).findFirst();
    }
}
