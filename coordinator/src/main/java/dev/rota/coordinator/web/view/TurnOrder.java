package dev.rota.coordinator.web.view;

import com.google.common.collect.Iterables;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A rollout's nodes in the order of their turns. */
public final class TurnOrder {
    /** More rows would leave a phase less than a few pixels. */
    public static final int PER_PAGE = 25;

    private static final Set<String> TURN_PHASES = Set.of("drain", "leave", "stop", "install", "reload", "start");

    private final List<NodeProgress> nodes;

    public TurnOrder(Rollout rollout, Plan plan) {
        Map<String, Integer> position = new HashMap<>();
        plan.getBatchesList().stream()
                .flatMap(batch -> batch.getLanesList().stream())
                .filter(lane -> lane.getPhasesList().stream().anyMatch(TURN_PHASES::contains))
                .forEachOrdered(lane -> position.putIfAbsent(lane.getNode(), position.size()));
        this.nodes = rollout.getNodesList().stream()
                .sorted(Comparator.comparing(node -> position.getOrDefault(node.getNode(), Integer.MAX_VALUE)))
                .toList();
    }

    public List<NodeProgress> nodes() {
        return nodes;
    }

    /** The requested page, or else the page of the selected node, a held node, a working node or the next node. */
    public Slice<NodeProgress> page(int asked, String selected) {
        int index = Stream.<Predicate<NodeProgress>>of(
                        node -> node.getNode().equals(selected),
                        node -> node.getState().equals("held"),
                        node -> node.hasSince(),
                        node -> node.getState().equals("waiting"))
                .mapToInt(wanted -> Iterables.indexOf(nodes, wanted::test))
                .filter(found -> found >= 0)
                .findFirst()
                .orElse(0);
        return Slice.of(nodes, asked > 0 ? asked : index / PER_PAGE + 1, PER_PAGE);
    }
}
