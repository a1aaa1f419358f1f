package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.contract.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

public sealed interface NodeState {
    record Waiting() implements NodeState {
        public Ready begin() {
            return new Ready(0);
        }
    }

    record Ready(int step) implements NodeState {
        public Gating gate(Phase phase, GatePurpose purpose, int attempt, Instant now) {
            return Gating.begin(step, phase, purpose, attempt, now);
        }

        public Ready skip() {
            return new Ready(step + 1);
        }

        public Waiting laneDone() {
            return new Waiting();
        }

        public Ready anew() {
            return new Ready(0);
        }

        public Ready turnBack() {
            return new Ready(0);
        }
    }

    record Working(
            int step, Phase phase, int attempt, String executor, Optional<String> peer, Instant since, Instant deadline)
            implements NodeState {
        public Ready done() {
            return new Ready(step + 1);
        }

        public Gating thenGate(GatePurpose purpose, Instant now) {
            return Gating.begin(step, phase, purpose, attempt, now);
        }

        public Stuck stuck() {
            return new Stuck(step, phase, attempt, Optional.empty());
        }
    }

    record Gating(
            int step,
            Phase phase,
            GatePurpose purpose,
            int attempt,
            Instant since,
            Optional<Instant> passingSince,
            Instant failingSince,
            List<String> evidence,
            GateTrace trace)
            implements NodeState {
        public Gating {
            evidence = List.copyOf(evidence);
        }

        static Gating begin(int step, Phase phase, GatePurpose purpose, int attempt, Instant now) {
            return new Gating(step, phase, purpose, attempt, now, Optional.empty(), now, List.of(), GateTrace.none());
        }

        public Gating passing(Instant now) {
            return new Gating(
                    step,
                    phase,
                    purpose,
                    attempt,
                    since,
                    passingSince.or(() -> Optional.of(now)),
                    failingSince,
                    List.of(),
                    trace.and(now, List.of()));
        }

        public Gating failing(Instant now, List<Problem> why) {
            Instant from = passingSince.isPresent() ? now : failingSince;
            List<String> sentences = why.stream().map(Problem::sentence).toList();
            return new Gating(
                    step, phase, purpose, attempt, since, Optional.empty(), from, sentences, trace.and(now, why));
        }

        public Gating thenGate(GatePurpose next, Instant now) {
            return Gating.begin(step, phase, next, attempt, now);
        }

        public Ready done() {
            return new Ready(step + 1);
        }

        public Ready stay() {
            return new Ready(step);
        }

        public Stuck stuck() {
            return new Stuck(step, phase, attempt, Optional.of(purpose));
        }
    }

    record Retrying(int step, Phase phase, int attempt, Instant until, String why) implements NodeState {
        public Ready again() {
            return new Ready(step);
        }
    }

    record Stuck(int step, Phase phase, int attempt, Optional<GatePurpose> gate) implements NodeState {
        public Ready retry() {
            return new Ready(step);
        }

        public Retrying retryAt(Instant until, String why) {
            return new Retrying(step, phase, attempt, until, why);
        }

        public Ready turnBack() {
            return new Ready(0);
        }

        public Ready skip() {
            return new Ready(step + 1);
        }

        public Waiting leaveOut() {
            return new Waiting();
        }
    }

    default int step() {
        return Integer.MAX_VALUE;
    }

    default <R> R match(Cases<R> cases) {
        if (this instanceof Waiting s) {
            return cases.waiting(s);
        } else if (this instanceof Ready s) {
            return cases.ready(s);
        } else if (this instanceof Working s) {
            return cases.working(s);
        } else if (this instanceof Gating s) {
            return cases.gating(s);
        } else if (this instanceof Retrying s) {
            return cases.retrying(s);
        } else {
            return cases.stuck((Stuck) this);
        }
    }

    interface Cases<R> {
        R waiting(Waiting s);

        R ready(Ready s);

        R working(Working s);

        R gating(Gating s);

        R retrying(Retrying s);

        R stuck(Stuck s);
    }
}
