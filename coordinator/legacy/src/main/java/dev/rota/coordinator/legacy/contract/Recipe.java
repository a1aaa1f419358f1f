package dev.rota.coordinator.legacy.contract;

import java.time.Duration;

/** Frozen copy of {@code contract.Recipe} as of journal format 6. */
public final class Recipe {
    private Recipe() {}

    public record GateSettings(Duration initial, Duration stable, Duration retry, Duration every) {}

    public enum On {
        SELF,
        PEER
    }
}
