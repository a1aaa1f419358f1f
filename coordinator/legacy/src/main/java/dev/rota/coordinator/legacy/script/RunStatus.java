package dev.rota.coordinator.legacy.script;

import java.time.Instant;
import java.util.Optional;

public sealed interface RunStatus {
    default Optional<Instant> endedAt() {
        return Optional.empty();
    }

    record Waiting(int attempt, Instant since) implements RunStatus {}

    record Working(int attempt, boolean asking, String rollout, Instant since) implements RunStatus {}

    record Stopped(StepEnd end) implements RunStatus {}

    record Aborting(Working work, String by, Instant at) implements RunStatus {}

    record Succeeded(Instant at) implements RunStatus {
        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    record Aborted(String by, Instant at) implements RunStatus {
        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }
}
