package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Phase;

public record StepKey(String rolloutId, String node, Phase phase, int attempt) {
    @Override
    public String toString() {
        return rolloutId + "/" + node + "." + phase.label() + "." + attempt;
    }
}
