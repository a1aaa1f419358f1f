package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

public sealed interface RolloutStatus {

    default Optional<Instant> endedAt() {
        return Optional.empty();
    }

    default boolean ended() {
        return endedAt().isPresent();
    }

    default Optional<Instant> waitsSince() {
        return Optional.empty();
    }

    record Running() implements RolloutStatus {}

    record Stopping(boolean abort, String by, Instant at) implements RolloutStatus {}

    record Paused(String by, Instant at) implements RolloutStatus {
        public static final String BY_PLAN = "the plan";

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(at);
        }
    }

    record Held(
            String code,
            String node,
            Phase phase,
            String sentence,
            List<String> evidence,
            Instant since,
            Optional<Stopping> asked)
            implements RolloutStatus {
        public Held {
            evidence = List.copyOf(evidence);
        }

        public Held(String code, String node, Phase phase, String sentence, List<String> evidence, Instant since) {
            this(code, node, phase, sentence, evidence, since, Optional.empty());
        }

        public Held with(Optional<Stopping> stopping) {
            return new Held(code, node, phase, sentence, evidence, since, stopping);
        }

        public RolloutStatus goesOn() {
            return asked.<RolloutStatus>map(stopping -> stopping).orElseGet(Running::new);
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    record Unconfirmed(List<String> open, Instant since) implements RolloutStatus {
        public Unconfirmed {
            open = List.copyOf(open);
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    record Barred(String code, String sentence, Optional<Instant> next, Instant since) implements RolloutStatus {

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    record Succeeded(Instant at) implements RolloutStatus {

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    record Aborted(String by, Instant at) implements RolloutStatus {

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    record RolledBack(String by, Instant at, boolean all) implements RolloutStatus {
        public static final String BY_POLICY = "policy";

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }
}
