package dev.rota.coordinator.domain;

import dev.rota.contract.protocol.Phase;

/**
 * Identity of a step: one phase on one node in one rollout, by attempt.
 *
 * @param node the node whose turn it is, even if a peer's agent runs the step
 * @param attempt from 1
 */
public record StepKey(String rolloutId, String node, Phase phase, int attempt) {
    @Override
    public String toString() {
        return rolloutId + "/" + node + "." + phase.label() + "." + attempt;
    }
}
