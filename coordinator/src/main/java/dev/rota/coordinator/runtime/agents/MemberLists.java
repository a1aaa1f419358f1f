package dev.rota.coordinator.runtime.agents;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the last list of members that each agent sent on its current stream, so that the agent may omit it. Equal lists of one
 * cluster share one instance. Thread-safe.
 */
final class MemberLists {
    /** While the membership changes, nodes report several versions of the list. */
    private static final int SHARED_PER_CLUSTER = 4;

    private final Map<String, List<String>> lastOfNode = new HashMap<>();
    private final Map<String, Deque<List<String>>> recentOfCluster = new HashMap<>();

    /** The list that an observation stands for; empty if it refers to one that was never sent. */
    synchronized Optional<List<String>> resolve(String cluster, String node, boolean unchanged, List<String> sent) {
        if (!unchanged) {
            lastOfNode.put(node, shared(cluster, sent));
        }
        return Optional.ofNullable(lastOfNode.get(node));
    }

    /** Drops the node's list. Called when its agent opens a new stream. */
    synchronized void forget(String node) {
        lastOfNode.remove(node);
    }

    private List<String> shared(String cluster, List<String> sent) {
        List<String> list = List.copyOf(sent);
        Deque<List<String>> recent = recentOfCluster.computeIfAbsent(cluster, c -> new ArrayDeque<>());
        for (List<String> known : recent) {
            if (known.equals(list)) {
                return known;
            }
        }
        recent.addFirst(list);
        if (recent.size() > SHARED_PER_CLUSTER) {
            recent.removeLast();
        }
        return list;
    }
}
