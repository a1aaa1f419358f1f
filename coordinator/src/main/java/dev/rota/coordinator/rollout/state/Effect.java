package dev.rota.coordinator.rollout.state;

import dev.rota.coordinator.domain.StepKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An idempotent action to perform once the state that requests it is committed. */
public sealed interface Effect {
    /**
     * Have an agent carry out a step.
     *
     * @param within the step's own deadline, counted by the agent
     * @param back it goes back to the release the hop comes from
     * @param undo take back what the phase did
     */
    record RunStep(StepKey key, String executor, Optional<String> peer, Duration within, boolean back, boolean undo)
            implements Effect {
        /** A step that carries its phase out. */
        public RunStep(StepKey key, String executor, Optional<String> peer, Duration within, boolean back) {
            this(key, executor, peer, within, back, false);
        }
    }

    /**
     * Look at the cluster for a node's gate, at this moment or later.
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
