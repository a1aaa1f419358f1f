package dev.rota.coordinator.legacy.state;

import java.util.Arrays;
import java.util.Optional;

public enum GatePurpose {
    TAKE_OUT("take-out"),
    LEAVE("leave"),
    JOIN("join"),
    VERIFY("verify");

    private final String label;

    GatePurpose(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public static Optional<GatePurpose> of(String label) {
        return Arrays.stream(values()).filter(p -> p.label.equals(label)).findFirst();
    }
}
