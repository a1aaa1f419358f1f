package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The pending compensations and expected node states that outlive rollouts.
 *
 * @param leftOver pending compensations of finished rollouts, by cluster
 * @param recorded the expected state of each node
 * @param data by cluster; read it through {@link DataRecords}
 */
public record ClusterFacts(
        SortedMap<String, List<Compensation>> leftOver,
        SortedMap<String, RecordedNode> recorded,
        SortedMap<String, ClusterData> data) {
    public ClusterFacts {
        SortedMap<String, List<Compensation>> all = new TreeMap<>();
        leftOver.forEach((cluster, list) -> {
            if (!list.isEmpty()) {
                all.put(cluster, List.copyOf(list));
            }
        });
        leftOver = Collections.unmodifiableSortedMap(all);
        recorded = Collections.unmodifiableSortedMap(new TreeMap<>(recorded));
        data = Collections.unmodifiableSortedMap(new TreeMap<>(data));
    }

    /** Without data records, as below feature level 8. */
    public ClusterFacts(SortedMap<String, List<Compensation>> leftOver, SortedMap<String, RecordedNode> recorded) {
        this(leftOver, recorded, new TreeMap<>());
    }

    public static ClusterFacts none() {
        return new ClusterFacts(new TreeMap<>(), new TreeMap<>());
    }

    /** A cluster's pending compensations, oldest first. */
    public List<Compensation> leftOver(String cluster) {
        return leftOver.getOrDefault(cluster, List.of());
    }

    ClusterFacts withLeftOver(String cluster, List<Compensation> all) {
        SortedMap<String, List<Compensation>> changed = new TreeMap<>(leftOver);
        changed.put(cluster, all);
        return new ClusterFacts(changed, recorded, data);
    }

    /** Drops the records of nodes that are in no cluster. */
    ClusterFacts of(Inventory inventory) {
        SortedMap<String, RecordedNode> nodes = new TreeMap<>(recorded);
        nodes.keySet().removeIf(n -> inventory.clusterOf(n).isEmpty());
        return nodes.size() == recorded.size() ? this : withRecorded(nodes);
    }

    ClusterFacts withRecorded(SortedMap<String, RecordedNode> nodes) {
        return new ClusterFacts(leftOver, nodes, data);
    }

    ClusterFacts with(String cluster, ClusterData record) {
        return new ClusterFacts(leftOver, recorded, ImmutableSorted.with(data, cluster, record));
    }

    /** Without the data records of clusters that are gone or now run another product. */
    ClusterFacts withDataOf(Inventory before, Inventory now) {
        SortedMap<String, ClusterData> kept = new TreeMap<>(data);
        kept.keySet()
                .removeIf(cluster -> !now.cluster(cluster)
                        .map(Inventory.Cluster::recipe)
                        .equals(before.cluster(cluster).map(Inventory.Cluster::recipe)));
        return kept.size() == data.size() ? this : new ClusterFacts(leftOver, recorded, kept);
    }

    /** A patch can leave something in a neighbour's cluster, even while a rollout of that cluster waits. */
    ClusterFacts withMoreLeftOver(String cluster, List<Compensation> more) {
        return withLeftOver(
                cluster,
                Stream.concat(leftOver(cluster).stream(), more.stream())
                        .distinct()
                        .toList());
    }
}
