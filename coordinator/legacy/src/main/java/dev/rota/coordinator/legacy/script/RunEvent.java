package dev.rota.coordinator.legacy.script;

import java.time.Instant;

public sealed interface RunEvent {
    Instant at();

    record Opened(Instant at) implements RunEvent {}

    record ConditionHeld(Instant at) implements RunEvent {}

    record RolloutBegun(String rollout, Instant at) implements RunEvent {}

    record TaskEnded(StepEnd.Outcome outcome, String code, String said, Instant at) implements RunEvent {}

    record Resumed(Script script, String by, Instant at) implements RunEvent {}

    record Confirmed(String by, Instant at) implements RunEvent {}

    record Aborted(String by, Instant at) implements RunEvent {}
}
