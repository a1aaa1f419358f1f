package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.protocol.RefusalCode;

/** Why there is no rollback, or none that keeps the data. */
public record Obstacle(String code, String sentence) {
    public Obstacle(RefusalCode code, String sentence) {
        this(code.name(), sentence);
    }
}
