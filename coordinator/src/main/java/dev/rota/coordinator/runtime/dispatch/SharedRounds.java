package dev.rota.coordinator.runtime.dispatch;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.GatePurpose;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Lets the gates of parallel lanes share observation rounds. At most one round per rollout and purpose is in progress. Gates that become
 * due meanwhile share the next one, so no gate gets observations that were requested before it was due. Confined to the event loop.
 */
final class SharedRounds {
    /** Starts a round, and passes its observations to the callback. */
    interface Round {
        void start(Consumer<SortedMap<String, NodeObservation>> done);
    }

    private record Key(String rolloutId, GatePurpose purpose, boolean smoke) {}

    private static final class Queue {
        private final List<BiConsumer<Instant, SortedMap<String, NodeObservation>>> waiting = new ArrayList<>();
    }

    private final Clock clock;

    /** Has an entry for each round in progress. */
    private final Map<Key, Queue> queues = new HashMap<>();

    SharedRounds(Clock clock) {
        this.clock = clock;
    }

    /** Passes the start time and the observations of the next round to {@code done}. Gates of one purpose must ask the same questions, except for the smoke tests. */
    void observe(Effect.ObserveGate gate, Round round, BiConsumer<Instant, SortedMap<String, NodeObservation>> done) {
        Key key = new Key(gate.rolloutId(), gate.purpose(), gate.smoke());
        boolean idle = !queues.containsKey(key);
        Queue queue = queues.computeIfAbsent(key, k -> new Queue());
        queue.waiting.add(done);
        if (idle) {
            start(key, round, queue);
        }
    }

    private void start(Key key, Round round, Queue queue) {
        var served = List.copyOf(queue.waiting);
        queue.waiting.clear();
        Instant asked = clock.now();
        round.start(view -> {
            if (!queue.equals(queues.get(key))) {
                return;
            }
            served.forEach(gate -> gate.accept(asked, view));
            if (queue.waiting.isEmpty()) {
                queues.remove(key);
            } else {
                start(key, round, queue);
            }
        });
    }

    /** Drops all waiting gates, and the results of the rounds in progress. */
    void clear() {
        queues.clear();
    }
}
