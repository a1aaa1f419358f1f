package dev.rota.coordinator.rollout;

/**
 * Why a gate does not hold.
 *
 * @param sentence for an operator, naming the node
 */
record Problem(HoldCode code, String sentence) {}
