package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.RefusalCode;

/** The result of applying an event to a rollout: a new state or a rejection. */
public sealed interface Transition {
    /** The new state. {@code PendingEffects} derives the work to do once it is committed. */
    record Accepted(RolloutState state) implements Transition {}

    /** The event is not valid in this state, which stays unchanged. */
    record Rejected(RefusalCode code, String reason) implements Transition {}
}
