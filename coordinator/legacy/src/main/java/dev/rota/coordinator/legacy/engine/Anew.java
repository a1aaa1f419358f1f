package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.state.NodeState.Ready;
import dev.rota.coordinator.legacy.state.NodeState.Waiting;
import dev.rota.coordinator.legacy.state.StepRecord;
import dev.rota.coordinator.legacy.state.Stretch;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.Predicate;

final class Anew {
    static final Duration COUNTS = Duration.ofMinutes(15);

    private Anew() {}

    static RolloutState goesOn(RolloutState state, Instant now) {
        if (!state.back().isEmpty() || state.currentBatch().isEmpty()) {
            return state;
        }
        int first = state.batch();
        while (first > 0 && !state.plan().beginsHop(first) && Stretch.leads(state.plan(), first - 1)) {
            first--;
        }
        int from = first;
        boolean again = old(state, r -> from <= r.batch() && r.batch() < state.batch(), now);
        return again ? from(state, first) : turns(state, now);
    }

    private static RolloutState from(RolloutState state, int batch) {
        RolloutState s = state.withBatch(batch);
        for (String node : state.nodes().keySet()) {
            s = s.with(s.facts().notBackedUp(node)).with(node, new Waiting());
        }
        return Advance.open(s);
    }

    private static RolloutState turns(RolloutState state, Instant now) {
        RolloutState s = state;
        for (String node : state.nodes().keySet()) {
            if (s.node(node) instanceof Ready r
                    && s.lane(node).subList(0, r.step()).stream().allMatch(Stretch::leads)
                    && old(s, x -> x.batch() == state.batch() && x.node().equals(node), now)) {
                s = s.with(s.facts().notBackedUp(node)).with(node, r.anew());
            }
        }
        return s;
    }

    private static boolean old(RolloutState s, Predicate<StepRecord> kind, Instant now) {
        return s.history().stream()
                .filter(kind)
                .max(Comparator.comparing(StepRecord::finishedAt))
                .filter(r -> r.finishedAt().plus(COUNTS).isBefore(now))
                .isPresent();
    }
}
