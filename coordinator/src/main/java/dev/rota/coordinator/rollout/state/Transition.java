package dev.rota.coordinator.rollout.state;

import dev.rota.contract.RefusalCode;

/** The result of applying an event to a rollout: a new state or a rejection. */
public sealed interface Transition {
    /** The new state; what must be done once it is committed, {@code PendingEffects} says. */
    record Accepted(RolloutState state) implements Transition {}

    /**
     * The event does not fit; nothing changes.
     *
     * @param code stable word
     */
    record Rejected(RefusalCode code, String reason) implements Transition {}
}
