package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.domain.Compensation;
import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.wire.journal.v1.InventoryRecord;
import dev.rota.wire.journal.v1.NodeRecord;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

public record ClusterFacts(SortedMap<String, List<Compensation>> leftOver, SortedMap<String, RecordedNode> recorded) {
    public ClusterFacts {
        SortedMap<String, List<Compensation>> all = new TreeMap<>();
        leftOver.forEach((cluster, list) -> {
            if (!list.isEmpty()) {
                all.put(cluster, List.copyOf(list));
            }
        });
        leftOver = Collections.unmodifiableSortedMap(all);
        recorded = Collections.unmodifiableSortedMap(new TreeMap<>(recorded));
    }

    public static ClusterFacts none() {
        return new ClusterFacts(new TreeMap<>(), new TreeMap<>());
    }

    public List<Compensation> leftOver(String cluster) {
        return leftOver.getOrDefault(cluster, List.of());
    }

    ClusterFacts withLeftOver(String cluster, List<Compensation> all) {
        SortedMap<String, List<Compensation>> changed = new TreeMap<>(leftOver);
        changed.put(cluster, all);
        return new ClusterFacts(changed, recorded);
    }

    ClusterFacts of(InventoryRecord inventory) {
        SortedMap<String, RecordedNode> nodes = new TreeMap<>(recorded);
        nodes.keySet()
                .retainAll(inventory.getClustersList().stream()
                        .flatMap(c -> c.getNodesList().stream())
                        .map(NodeRecord::getName)
                        .toList());
        return nodes.size() == recorded.size() ? this : withRecorded(nodes);
    }

    ClusterFacts withRecorded(SortedMap<String, RecordedNode> nodes) {
        return new ClusterFacts(leftOver, nodes);
    }
}
