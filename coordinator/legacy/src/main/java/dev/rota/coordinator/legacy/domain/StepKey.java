package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Phase;

/** Frozen copy of {@code domain.StepKey} as of journal format 6. */
public record StepKey(String rolloutId, String node, Phase phase, int attempt) {
    @Override
    public String toString() {
        return rolloutId + "/" + node + "." + phase.label() + "." + attempt;
    }
}
