package dev.rota.coordinator.rollout.state;

/**
 * A reason why a gate fails.
 *
 * @param sentence for an operator, naming the node
 * @param node the node at fault; empty if the cause is not one node
 */
public record GateProblem(HoldCode code, String sentence, String node) {
    /** A problem of the cluster as a whole. */
    public GateProblem(HoldCode code, String sentence) {
        this(code, sentence, "");
    }
}
