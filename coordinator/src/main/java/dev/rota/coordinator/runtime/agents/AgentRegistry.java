package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import java.util.SortedMap;
import java.util.TreeMap;

/** Read access to what agents last reported. Thread-safe. */
@FunctionalInterface
public interface AgentRegistry {
    /** The status of a node's agent; disconnected if it has never connected. */
    LiveNode node(String name);

    /** The latest observations of a cluster's connected nodes. */
    default SortedMap<String, NodeObservation> observations(Inventory.Cluster cluster) {
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        for (String name : cluster.nodeNames()) {
            LiveNode live = node(name);
            live.observation().filter(o -> live.connected()).ifPresent(o -> view.put(name, o));
        }
        return view;
    }
}
