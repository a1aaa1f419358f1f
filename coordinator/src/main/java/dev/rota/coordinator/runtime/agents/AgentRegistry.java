package dev.rota.coordinator.runtime.agents;

/** Read access to what agents last reported. Thread-safe. */
@FunctionalInterface
public interface AgentRegistry {
    /** The status of a node's agent; disconnected if it has never connected. */
    LiveNode node(String name);
}
