package dev.rota.contract.action;

import dev.rota.contract.protocol.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The definition of one phase.
 *
 * @param once it runs once per cluster instead of on each node
 * @param stopped a full stop runs this phase, the backup, only when all nodes are stopped, so nothing is written during or after it
 * @param within the deadline of the whole phase
 * @param estimate the expected duration, used until it has been measured
 * @param undo reverts the actions; empty if there is nothing to revert, or another phase does it
 */
public record PhaseSpec(
        Phase phase,
        On on,
        boolean once,
        boolean stopped,
        Duration within,
        Optional<Duration> estimate,
        List<ActionSpec> actions,
        List<ActionSpec> undo) {
    /** Deadline of a phase that has none of its own. */
    public static final Duration DEFAULT_WITHIN = Duration.ofMinutes(10);

    /** A phase without actions. */
    public static PhaseSpec empty(Phase phase) {
        return new PhaseSpec(
                phase,
                On.SELF,
                false,
                false,
                DEFAULT_WITHIN,
                Optional.of(Duration.ofMillis(100)),
                List.of(),
                List.of());
    }

    /** The phase's undo actions as a phase of their own. */
    public PhaseSpec taken() {
        return new PhaseSpec(phase, on, once, stopped, within, estimate, undo, List.of());
    }

    /** The phase with other actions. */
    public PhaseSpec with(List<ActionSpec> others) {
        return new PhaseSpec(phase, on, once, stopped, within, estimate, others, undo);
    }

    /** The node that runs a phase. */
    public enum On {
        /** The node whose turn it is. */
        SELF,
        /** A serving node other than the one whose turn it is. */
        PEER
    }
}
