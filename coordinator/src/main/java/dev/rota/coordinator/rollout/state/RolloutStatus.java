package dev.rota.coordinator.rollout.state;

import dev.rota.contract.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The overall status of a rollout. */
public sealed interface RolloutStatus {
    /** The word on the command line and in reports. */
    String label();

    /** When it ended; empty while it has not. */
    default Optional<Instant> endedAt() {
        return Optional.empty();
    }

    /** Nothing more will happen. */
    default boolean ended() {
        return endedAt().isPresent();
    }

    /** Since when a person or the calendar lets it wait; empty while neither does. */
    default Optional<Instant> waitsSince() {
        return Optional.empty();
    }

    /** The pause or abort that an operator has asked for and that has not taken effect yet. */
    default Optional<Stopping> asked() {
        return Optional.empty();
    }

    /** The status with which a held rollout continues. */
    default RolloutStatus goesOn() {
        return asked().<RolloutStatus>map(stopping -> stopping).orElseGet(Running::new);
    }

    /** Steps are started as soon as their turn comes. */
    record Running() implements RolloutStatus {
        @Override
        public String label() {
            return "running";
        }
    }

    /** An operator asked to pause or abort; the current turn goes on to the next safe point. */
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
        /** Who it is when the plan has a pause there. */
        public static final String BY_PLAN = "the plan";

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
     * Waits for a person.
     *
     * @param code stable word
     * @param evidence oldest first
     * @param asked what an operator had asked for before it was held, and still gets once it goes on
     * @param faulty the nodes whose state fails a gate; empty if the cause is not one of single nodes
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
        /** Copies the evidence. */
        public Held {
            evidence = List.copyOf(evidence);
            faulty = List.copyOf(faulty);
        }

        /** With no node at fault. */
        public Held(
                String code,
                String node,
                Phase phase,
                String sentence,
                List<String> evidence,
                Instant since,
                Optional<Stopping> asked) {
            this(code, node, phase, sentence, evidence, since, asked, List.of());
        }

        /** Nobody had asked for anything. */
        public Held(HoldCode code, String node, Phase phase, String sentence, List<String> evidence, Instant since) {
            this(code.name(), node, phase, sentence, evidence, since, Optional.empty());
        }

        /** Whether it has that code. Codes are kept as text, so a hold decided by a newer leader can still be replayed. */
        public boolean is(HoldCode other) {
            return code.equals(other.name());
        }

        /** The same hold, with what had been asked for. */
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
     * Waits for a person to confirm what only a person can do.
     *
     * @param open the manual steps that are not confirmed, by id
     */
    record Unconfirmed(List<String> open, Instant since, Optional<Stopping> asked) implements RolloutStatus {
        /** Copies the list. */
        public Unconfirmed {
            open = List.copyOf(open);
        }

        /** Nobody had asked for anything. */
        public Unconfirmed(List<String> open, Instant since) {
            this(open, since, Optional.empty());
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
     * At a safe point, until the calendar lets it go on.
     *
     * @param code stable word
     * @param next when that will be; empty: not known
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
     * Ended after the turn of at least one node was taken back to the release before.
     *
     * @param by the operator who asked for it, or {@value #BY_POLICY}
     * @param all the nodes that were upgraded before went back as well, but those for which there is no way
     */
    record RolledBack(String by, Instant at, boolean all) implements RolloutStatus {
        /** Who it is when nobody asked. */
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
