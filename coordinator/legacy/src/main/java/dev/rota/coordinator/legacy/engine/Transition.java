package dev.rota.coordinator.legacy.engine;

/** Frozen copy of {@code rollout.Transition} as of journal format 6. */
public sealed interface Transition {
    record Accepted(RolloutState state) implements Transition {}

    record Rejected(String code, String reason) implements Transition {}
}
