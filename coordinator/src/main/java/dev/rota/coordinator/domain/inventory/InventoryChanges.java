package dev.rota.coordinator.domain.inventory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.pcollections.TreePMap;

/**
 * Inventory changes that operators made at run time. They override the configuration for the nodes they name. Immutable.
 *
 * @param added by node
 * @param removed nodes that the configuration listed when they were removed, with the time
 * @param replaced nodes whose machine was replaced under the same name
 */
public record InventoryChanges(
        SortedMap<String, Placement> added,
        SortedMap<String, Instant> removed,
        SortedMap<String, Replacement> replaced) {
    public static final InventoryChanges NONE =
            new InventoryChanges(TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /**
     * Where an added node belongs.
     *
     * @param recipe the cluster's recipe, unless the configuration names one
     * @param slot the configured node whose position in the cluster it takes, if the configuration lists that node
     * @param sequence orders the other added nodes, which follow those of the configuration
     */
    public record Placement(
            String cluster, String recipe, String zone, String slot, long sequence, String role, String host) {}

    /**
     * The latest replacement of a node's machine.
     *
     * @param retired the instance ids of the agents on earlier machines, oldest first
     */
    public record Replacement(Instant at, List<String> retired) {
        public Replacement {
            retired = List.copyOf(retired);
        }
    }

    /** The effective inventory: the configured clusters, then the others by name, without those that have no node. */
    public Inventory applyTo(Inventory configured) {
        SortedMap<String, List<Map.Entry<String, Placement>>> byCluster = new TreeMap<>();
        added.entrySet().stream()
                .sorted(Comparator.comparingLong(e -> e.getValue().sequence()))
                .forEach(e -> byCluster
                        .computeIfAbsent(e.getValue().cluster(), name -> new ArrayList<>())
                        .add(e));
        List<Inventory.Cluster> clusters = new ArrayList<>();
        for (Inventory.Cluster cluster : configured.clusters()) {
            clusters.add(merge(cluster, Objects.requireNonNullElse(byCluster.remove(cluster.name()), List.of())));
        }
        byCluster.forEach((name, nodes) -> clusters.add(merge(new Inventory.Cluster(name, "", List.of()), nodes)));
        clusters.removeIf(cluster -> cluster.nodes().isEmpty());
        return new Inventory(clusters);
    }

    private Inventory.Cluster merge(Inventory.Cluster configured, List<Map.Entry<String, Placement>> additions) {
        Map<String, Integer> positions = new TreeMap<>();
        configured.nodes().forEach(n -> positions.put(n.name(), positions.size()));
        SortedMap<Integer, List<Inventory.Node>> byPosition = new TreeMap<>();
        BiConsumer<String, Inventory.Node> place = (slot, node) -> byPosition
                .computeIfAbsent(positions.getOrDefault(slot, positions.size()), position -> new ArrayList<>())
                .add(node);
        configured.nodes().stream()
                .filter(n -> !added.containsKey(n.name()) && !removed.containsKey(n.name()))
                .forEach(n -> place.accept(n.name(), n));
        additions.forEach(e -> place.accept(
                e.getValue().slot(),
                new Inventory.Node(
                        e.getKey(),
                        e.getValue().zone(),
                        e.getValue().role(),
                        e.getValue().host())));
        String recipe = configured.recipe().isEmpty() && !additions.isEmpty()
                ? additions.get(0).getValue().recipe()
                : configured.recipe();
        return new Inventory.Cluster(
                configured.name(),
                recipe,
                byPosition.values().stream().flatMap(List::stream).toList(),
                configured.assume());
    }

    /** Places a node at the position that {@code predecessor} has now; a new node is its own predecessor. */
    public InventoryChanges with(Inventory.Node node, String cluster, String recipe, String predecessor) {
        Optional<Placement> before = Optional.ofNullable(added.get(predecessor));
        long sequence = before.map(Placement::sequence)
                .orElseGet(() -> added.values().stream()
                                .mapToLong(Placement::sequence)
                                .max()
                                .orElse(0)
                        + 1);
        Placement placement = new Placement(
                cluster,
                recipe,
                node.zone(),
                before.map(Placement::slot).orElse(predecessor),
                sequence,
                node.role(),
                node.host());
        return new InventoryChanges(
                persistent(added).plus(node.name(), placement),
                persistent(removed).minus(node.name()),
                replaced);
    }

    /** Removes a node's override, so that the configuration applies again. */
    public InventoryChanges without(String node) {
        return new InventoryChanges(
                persistent(added).minus(node), persistent(removed).minus(node), replaced);
    }

    /** Excludes a configured node from the inventory. */
    public InventoryChanges withRemoved(String node, Instant at) {
        return new InventoryChanges(
                persistent(added).minus(node), persistent(removed).plus(node, at), replaced);
    }

    public InventoryChanges with(String node, Replacement replacement) {
        return new InventoryChanges(added, removed, persistent(replaced).plus(node, replacement));
    }

    public InventoryChanges withoutReplacement(String node) {
        return new InventoryChanges(added, removed, persistent(replaced).minus(node));
    }

    /** When a node's machine was last replaced. */
    public Optional<Instant> replacedAt(String node) {
        return Optional.ofNullable(replaced.get(node)).map(Replacement::at);
    }

    /** The instance ids of the agents that may no longer act for a node. */
    public List<String> retired(String node) {
        return Optional.ofNullable(replaced.get(node)).map(Replacement::retired).orElse(List.of());
    }

    private static <V> TreePMap<String, V> persistent(SortedMap<String, V> map) {
        return map instanceof TreePMap<String, V> persistent ? persistent : TreePMap.fromSortedMap(map);
    }
}
