package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.wire.agent.v1.StepHistory;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Runs the {@link RestoreCheck} once for each history that an agent reports. A rollout only gains steps, so a history that it explains
 * stays explained. Confined to the event loop.
 */
final class CheckedHistories {
    private record Checked(String rolloutId, Optional<StepHistory> history, Optional<Instant> reported) {}

    private final Map<String, Checked> byNode = new HashMap<>();

    /** What shows that the committed rollout is outdated, if anything does. */
    Optional<String> conflict(RolloutState rollout, Function<String, LiveNode> nodes) {
        SortedMap<String, LiveNode> unchecked = new TreeMap<>();
        for (String name : rollout.nodes().keySet()) {
            LiveNode node = nodes.apply(name);
            if (!new Checked(rollout.id(), node.history(), node.historyAt()).equals(byNode.get(name))) {
                unchecked.put(name, node);
            }
        }
        Optional<String> conflict =
                RestoreCheck.evidence(rollout, unchecked.keySet(), n -> unchecked.getOrDefault(n, LiveNode.unknown()));
        if (conflict.isEmpty()) {
            unchecked.forEach(
                    (name, node) -> byNode.put(name, new Checked(rollout.id(), node.history(), node.historyAt())));
        }
        return conflict;
    }

    void clear() {
        byNode.clear();
    }
}
