package dev.rota.coordinator.legacy.script;

import java.util.List;

/** Frozen copy of {@code plan.TurnRequest} as of journal format 6. */
public record TurnRequest(
        int maxUnavailablePercent,
        int minServingPercent,
        int canaryCount,
        List<String> canaries,
        boolean pauseAfterCanary) {
    public TurnRequest {
        canaries = List.copyOf(canaries);
    }
}
