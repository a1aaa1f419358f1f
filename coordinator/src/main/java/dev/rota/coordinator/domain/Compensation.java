package dev.rota.coordinator.domain;

import dev.rota.contract.protocol.Phase;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * A side effect that must be undone. Recorded before the causing step is dispatched, and cleared when the undo step
 * succeeds or the health gate verifies that it is undone.
 *
 * @param rollout the rollout that caused it
 * @param phase the phase that caused it
 */
public record Compensation(String rollout, String node, Phase phase, Instant since) {
    /** Phases whose effect keeps a node from serving; another phase undoes each. */
    public static final Set<Phase> TAKES_OUT =
            Collections.unmodifiableSet(EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP));

    /** Whether a successful step of that phase ends the side effect, although it is no undo step. */
    public boolean endsWith(Phase later) {
        return ((phase == Phase.DRAIN || phase == Phase.STOP) && later == Phase.UNDRAIN)
                || (phase == Phase.BEFORE_TURN && later == Phase.AFTER_TURN);
    }

    /** The id used on the command line. */
    public String id() {
        return rollout + "/" + node + "/" + phase.label();
    }

    /** Describes the remaining side effect to an operator. */
    public String sentence() {
        return switch (phase) {
            case DRAIN -> node + " was drained and not returned to service";
            case LEAVE -> node + " left the cluster and is not confirmed to have rejoined";
            case STOP -> node + " was stopped and is not confirmed to serve again";
            case BEFORE_TURN ->
                "the before-turn command was requested on " + node + ", but the after-turn command has not run";
            default -> "phase " + phase.label() + " on " + node + " was not undone";
        };
    }
}
