package dev.rota.coordinator.legacy.engine;

public sealed interface Transition {
    record Accepted(RolloutState state) implements Transition {}

    record Rejected(String code) implements Transition {}
}
