package dev.rota.coordinator.rollout.state;

import java.util.Arrays;
import java.util.Optional;

/** The transition that a gate guards. */
public enum GatePurpose {
    /** Before a node is taken out of service: the others must carry the load. */
    TAKE_OUT("take-out"),
    /** Before a node leaves: all members agree, and what would remain is complete. */
    LEAVE("leave"),
    /** Before a node joins: there is a serving peer to join. */
    JOIN("join"),
    /** Before a node returns to service: it runs the right version, and all members see it. */
    VERIFY("verify"),
    /** Before a drained node is stopped: the quorum still holds without it. */
    STOP("stop"),
    /** Before irreversible work: every node runs the target. */
    FINALIZE("finalize"),
    /** After a turn: no smoke test has begun to fail on any serving node. */
    SMOKE("smoke"),
    /** After a turn, before the rollout continues: the metric gates pass. */
    METRICS("metrics");

    private final String label;

    GatePurpose(String label) {
        this.label = label;
    }

    /** The name used in the journal and in reports. */
    public String label() {
        return label;
    }

    /** Whether it evaluates a finished turn instead of guarding a step. */
    public boolean followsTurn() {
        return this == SMOKE || this == METRICS;
    }

    public static Optional<GatePurpose> of(String label) {
        return Arrays.stream(values()).filter(p -> p.label.equals(label)).findFirst();
    }
}
