package dev.rota.coordinator.legacy.contract;

import java.time.Duration;

public final class Recipe {
    private Recipe() {}

    public record GateSettings(Duration initial, Duration stable, Duration retry, Duration every) {}

    public enum On {
        SELF,
        PEER
    }
}
