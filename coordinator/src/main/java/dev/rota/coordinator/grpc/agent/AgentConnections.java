package dev.rota.coordinator.grpc.agent;

import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import io.grpc.Status;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Tracks the single active connection of each agent. */
public final class AgentConnections implements AgentLinks {
    /** Serializes the events of one node. The number of slots is bounded by the nodes that have certificates. */
    static final class Slot {
        private volatile @Nullable AgentStream current;

        @Nullable AgentStream current() {
            return current;
        }

        void current(@Nullable AgentStream stream) {
            current = stream;
        }
    }

    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    public AgentConnections() {}

    @Override
    public boolean connected(String node) {
        AgentStream stream = find(node);
        return stream != null && stream.open();
    }

    @Override
    public boolean send(String node, CoordinatorMessage message) {
        AgentStream stream = find(node);
        return stream != null && stream.send(message);
    }

    @Override
    public void refuse(String node, String reason) {
        Slot slot = slots.get(node);
        if (slot != null) {
            // An agent that was admitted a moment ago becomes current under this lock.
            synchronized (slot) {
                AgentStream stream = slot.current();
                if (stream != null) {
                    stream.end(Status.FAILED_PRECONDITION.withDescription(reason));
                }
            }
        }
    }

    Slot slot(String node) {
        return slots.computeIfAbsent(node, key -> new Slot());
    }

    private @Nullable AgentStream find(String node) {
        Slot slot = slots.get(node);
        return slot == null ? null : slot.current();
    }
}
