package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The overall status of a rollout. */
public sealed interface RolloutStatus {
    /** The name used on the command line and in reports. */
    String label();

    /** When it ended; empty while it has not. */
    default Optional<Instant> endedAt() {
        return Optional.empty();
    }

    default boolean ended() {
        return endedAt().isPresent();
    }

    /** Since when the rollout has waited for an operator or the calendar; empty if it is not waiting. */
    default Optional<Instant> waitsSince() {
        return Optional.empty();
    }

    /** The pause or abort that an operator has asked for and that has not taken effect yet. */
    default Optional<Stopping> asked() {
        return Optional.empty();
    }

    /** The status with which a held rollout continues. */
    default RolloutStatus continues() {
        return asked().<RolloutStatus>map(stopping -> stopping).orElseGet(Running::new);
    }

    /** Steps start as soon as they are ready. */
    record Running() implements RolloutStatus {
        @Override
        public String label() {
            return "running";
        }
    }

    /** An operator asked to pause or abort; the current turn continues to the next safe point. */
    record Stopping(boolean abort, String by, Instant at) implements RolloutStatus {
        @Override
        public String label() {
            return abort ? "aborting" : "pausing";
        }

        @Override
        public Optional<Stopping> asked() {
            return Optional.of(this);
        }
    }

    /**
     * Paused at a safe point.
     *
     * @param by the operator who asked for it, or {@value #BY_PLAN}
     */
    record Paused(String by, Instant at) implements RolloutStatus {
        /** The value of {@code by} for a planned pause. */
        public static final String BY_PLAN = "the plan";

        public boolean planned() {
            return by.equals(BY_PLAN);
        }

        @Override
        public String label() {
            return "paused";
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(at);
        }
    }

    /**
     * The rollout waits for an operator.
     *
     * @param code a stable code, the name of a {@link HoldCode}
     * @param evidence oldest first
     * @param asked a pause or abort that an operator requested, which takes effect once the rollout continues
     * @param faulty the nodes whose state fails a gate; empty if no individual node is at fault
     */
    record Held(
            String code,
            String node,
            Phase phase,
            String sentence,
            List<String> evidence,
            Instant since,
            Optional<Stopping> asked,
            List<String> faulty)
            implements RolloutStatus {
        public Held {
            evidence = List.copyOf(evidence);
            faulty = List.copyOf(faulty);
        }

        public Held(HoldCode code, String node, Phase phase, String sentence, List<String> evidence, Instant since) {
            this(code.name(), node, phase, sentence, evidence, since, Optional.empty(), List.of());
        }

        /** Whether it has that code. Codes are kept as text, so a hold decided by a newer leader can still be replayed. */
        public boolean is(HoldCode other) {
            return code.equals(other.name());
        }

        /** Returns the same hold with this pending pause or abort. */
        public Held with(Optional<Stopping> stopping) {
            return new Held(code, node, phase, sentence, evidence, since, stopping, faulty);
        }

        @Override
        public String label() {
            return "held";
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    /**
     * The rollout waits for an operator to confirm manual steps.
     *
     * @param open the manual steps that are not confirmed, by id
     */
    record Unconfirmed(List<String> open, Instant since, Optional<Stopping> asked) implements RolloutStatus {
        public Unconfirmed {
            open = List.copyOf(open);
        }

        @Override
        public String label() {
            return "held";
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    /**
     * The rollout waits at a safe point until the calendar admits it.
     *
     * @param code a stable code for the reason
     * @param next when the calendar will admit it, if known
     */
    record WaitingForCalendar(String code, String sentence, Optional<Instant> next, Instant since)
            implements RolloutStatus {
        @Override
        public String label() {
            return "waiting";
        }

        @Override
        public Optional<Instant> waitsSince() {
            return Optional.of(since);
        }
    }

    /** Every batch is done. */
    record Succeeded(Instant at) implements RolloutStatus {
        @Override
        public String label() {
            return "succeeded";
        }

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    /** Stopped by an operator before the end. */
    record Aborted(String by, Instant at) implements RolloutStatus {
        /** The value of {@code by} for a script's rollout whose plan became stale before its first change. It is planned again. */
        public static final String BY_SCHEDULER = "the scheduler";

        public boolean replaced() {
            return by.equals(BY_SCHEDULER);
        }

        @Override
        public String label() {
            return "aborted";
        }

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }

    /**
     * Ended after at least one node's turn was rolled back to the previous release.
     *
     * @param by the operator who asked for it, or {@value #BY_POLICY}
     * @param all whether the nodes upgraded earlier were also rolled back, where possible
     */
    record RolledBack(String by, Instant at, boolean all) implements RolloutStatus {
        /** The value of {@code by} for an automatic rollback. */
        public static final String BY_POLICY = "policy";

        @Override
        public String label() {
            return "rolled-back";
        }

        @Override
        public Optional<Instant> endedAt() {
            return Optional.of(at);
        }
    }
}
