package dev.rota.coordinator.rollout.state;

/**
 * A reason why a gate fails.
 *
 * @param sentence for an operator, naming the node
 */
public record GateProblem(HoldCode code, String sentence) {}
