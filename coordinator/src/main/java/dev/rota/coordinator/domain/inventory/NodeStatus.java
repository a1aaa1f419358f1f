package dev.rota.coordinator.domain.inventory;

import java.util.Map;

/** What the observations of a cluster prove about one node's product. */
public enum NodeStatus {
    /** The product passes its health check. */
    SERVING,
    /** The product is proven not to run. */
    STOPPED,
    /** Neither is proven, so the product may be serving. */
    UNKNOWN;

    /** The status of a node; a node whose agent did not answer is missing from {@code view}. */
    public static NodeStatus of(String node, Map<String, NodeObservation> view) {
        NodeObservation own = view.get(node);
        if (own == null) {
            return UNKNOWN;
        }
        return own.healthy() ? SERVING : own.stopped() ? STOPPED : UNKNOWN;
    }
}
