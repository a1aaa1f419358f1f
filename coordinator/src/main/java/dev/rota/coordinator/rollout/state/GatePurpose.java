package dev.rota.coordinator.rollout.state;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/** The transition that a gate guards. */
public enum GatePurpose implements Labelled {
    /** Before a node is taken out of service: the others must carry the load. */
    TAKE_OUT,
    /** Before a node leaves: all members agree, and what would remain is complete. */
    LEAVE,
    /** Before a node joins: there is a serving peer to join. */
    JOIN,
    /** Before a node returns to service: it runs the right version, and all members see it. */
    VERIFY,
    /** Before a drained node is stopped: the quorum still holds without it. */
    STOP,
    /** Before irreversible work: every node runs the target. */
    FINALIZE,
    /** After a turn: no smoke test has begun to fail on any serving node. */
    SMOKE,
    /** After a turn, before the rollout continues: the metric gates pass. */
    METRICS;

    /** Whether it evaluates a finished turn instead of guarding a step. */
    public boolean followsTurn() {
        return this == SMOKE || this == METRICS;
    }

    public static Optional<GatePurpose> of(String label) {
        return Labelled.find(values(), label);
    }
}
