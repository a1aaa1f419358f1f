package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.StepKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An idempotent action to perform once the state that requests it is committed. */
public sealed interface Effect {
    /**
     * Runs a step on an agent.
     *
     * @param within the step's own deadline, counted by the agent
     * @param back whether the step rolls back to the hop's source release
     * @param undo whether the step is the compensation of its phase
     */
    record RunStep(StepKey key, String executor, Optional<String> peer, Duration within, boolean back, boolean undo)
            implements Effect {}

    /**
     * Observes the cluster for a node's gate, no earlier than {@code notBefore}.
     *
     * @param replicas also compare replicas
     * @param smoke also run the smoke tests
     */
    record ObserveGate(
            String rolloutId,
            String node,
            GatePurpose purpose,
            int attempt,
            boolean replicas,
            boolean smoke,
            Instant notBefore)
            implements Effect {}
}
