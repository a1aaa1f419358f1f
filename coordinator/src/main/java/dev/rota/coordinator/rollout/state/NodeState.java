package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's state in its lane of the current batch. {@code step} is the lane index and never decreases within a batch.
 * Each state offers only its legal transitions.
 */
public sealed interface NodeState {

    /** The node has no work in the current batch, or has finished it. */
    record Waiting() implements NodeState {
        public Ready begin() {
            return new Ready(0);
        }
    }

    /** The step at this index is the next to start. */
    record Ready(int step) implements NodeState {
        public Gating gate(Phase phase, GatePurpose purpose, int attempt, Instant now) {
            return Gating.begin(step, phase, purpose, attempt, now);
        }

        /** Skips a step that has nothing to do. */
        public Ready skip() {
            return new Ready(step + 1);
        }

        /** Ends the lane, because no steps remain or none may start. */
        public Waiting laneDone() {
            return new Waiting();
        }

        /** Restarts the lane. The node has not been changed yet. */
        public Ready restarted() {
            return new Ready(0);
        }

        /** Starts the node's rollback, because another node is rolling back. */
        public Ready turnBack() {
            return new Ready(0);
        }
    }

    /**
     * An agent is running the step.
     *
     * @param executor the node whose agent runs it
     * @param peer the serving node that runs the step or is the target of a join
     * @param deadline when the coordinator stops waiting for an answer
     */
    record Working(
            int step, Phase phase, int attempt, String executor, Optional<String> peer, Instant since, Instant deadline)
            implements NodeState {
        public Ready done() {
            return new Ready(step + 1);
        }

        /** The execution token is derived from {@code since}, so that stays. */
        @Override
        public Working shifted(Duration by) {
            return new Working(step, phase, attempt, executor, peer, since, deadline.plus(by));
        }

        /** Opens the health gate after the phase's actions have finished. */
        public Gating thenGate(GatePurpose purpose, Instant now) {
            return Gating.begin(step, phase, purpose, attempt, now);
        }

        public Stuck stuck() {
            return new Stuck(step, phase, attempt, Optional.empty());
        }
    }

    /**
     * The node waits for a gate to pass and stay stable.
     *
     * @param since when the gate began
     * @param passingSince since when it has passed continuously; empty while it fails
     * @param failingSince since when it has failed continuously, or when it opened; meaningless while it passes
     * @param evidence why it fails, one line each
     * @param trace the history of its results
     */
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
        /** Every parallel lane journals its evidence, and each node of the cluster may add a line. */
        private static final int MAX_EVIDENCE = 50;

        public Gating {
            evidence = List.copyOf(evidence);
        }

        /** Opens a gate that has not been evaluated yet. */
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

        public Gating failing(Instant now, List<GateProblem> why) {
            Instant from = passingSince.isPresent() ? now : failingSince;
            List<String> sentences = new ArrayList<>();
            why.stream().limit(MAX_EVIDENCE).forEach(problem -> sentences.add(problem.sentence()));
            if (why.size() > MAX_EVIDENCE) {
                sentences.add("and " + (why.size() - MAX_EVIDENCE) + " more problems");
            }
            return new Gating(
                    step, phase, purpose, attempt, since, Optional.empty(), from, sentences, trace.and(now, why));
        }

        /** Since when its result has been the same. */
        public Instant lastChange() {
            return trace.changes().isEmpty()
                    ? since
                    : trace.changes().get(trace.changes().size() - 1).at();
        }

        @Override
        public Gating shifted(Duration by) {
            return new Gating(
                    step,
                    phase,
                    purpose,
                    attempt,
                    since.plus(by),
                    passingSince.map(t -> t.plus(by)),
                    failingSince.plus(by),
                    evidence,
                    trace.shifted(by));
        }

        /** Opens the leave gate after the take-out gate has passed. */
        public Gating thenGate(GatePurpose next, Instant now) {
            return Gating.begin(step, phase, next, attempt, now);
        }

        public Ready done() {
            return new Ready(step + 1);
        }

        /** Abandons the gate because the node must wait. The gate starts over later. */
        public Ready stay() {
            return new Ready(step);
        }

        public Stuck stuck() {
            return new Stuck(step, phase, attempt, Optional.of(purpose));
        }
    }

    /**
     * The step has failed and will be retried automatically.
     *
     * @param attempt the attempt that failed
     * @param until when the retry starts
     * @param why the failure, in one sentence
     */
    record Retrying(int step, Phase phase, int attempt, Instant until, String why) implements NodeState {
        @Override
        public Retrying shifted(Duration by) {
            return new Retrying(step, phase, attempt, until.plus(by), why);
        }

        public Ready again() {
            return new Ready(step);
        }
    }

    /** The step or its gate failed, and the node waits for an operator. */
    record Stuck(int step, Phase phase, int attempt, Optional<GatePurpose> gate) implements NodeState {
        /** Starts another attempt at an operator's request. */
        public Ready retry() {
            return new Ready(step);
        }

        /** Schedules an automatic retry. */
        public Retrying retryAt(Instant until, String why) {
            return new Retrying(step, phase, attempt, until, why);
        }

        /** Starts the rollback of the node's turn. */
        public Ready turnBack() {
            return new Ready(0);
        }

        /** Skips this step at an operator's request. */
        public Ready skip() {
            return new Ready(step + 1);
        }

        /** Skips the rest of the lane at an operator's request. */
        public Waiting leaveOut() {
            return new Waiting();
        }
    }

    /** The position in the lane. A lane that has finished or not started counts as past its last step. */
    default int step() {
        return Integer.MAX_VALUE;
    }

    /** Moves the timers along with a clock that was set by that much. */
    default NodeState shifted(Duration by) {
        return this;
    }

    /** Dispatches over all states; a new state breaks every caller at compile time. */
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

    /** One method per state. */
    interface Cases<R> {
        R waiting(Waiting s);

        R ready(Ready s);

        R working(Working s);

        R gating(Gating s);

        R retrying(Retrying s);

        R stuck(Stuck s);
    }
}
