package dev.rota.coordinator.domain.inventory;

import dev.rota.coordinator.domain.NameLists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds disagreements between the member lists reported by a cluster's nodes. */
public final class MembershipCheck {
    private MembershipCheck() {}

    /** Returns one sentence per node whose member list lacks a responding node of its group. Nodes without a list are skipped. */
    public static List<String> disagreements(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        return disagreements(cluster.nodeNames(), view);
    }

    /** The same for these nodes. */
    public static List<String> disagreements(Collection<String> nodes, Map<String, NodeObservation> view) {
        return nodes.stream()
                .flatMap(n -> observed(view, n).filter(NodeObservation::answers).stream())
                .collect(Collectors.groupingBy(NodeObservation::group, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(group -> disagreements(group).stream())
                .toList();
    }

    private static List<String> disagreements(List<NodeObservation> group) {
        TreeSet<String> expected = new TreeSet<>();
        group.forEach(o -> expected.add(o.member()));
        MemberListCache<Optional<MemberMismatch>> compared = new MemberListCache<>();
        List<String> sentences = new ArrayList<>();
        for (NodeObservation o : group) {
            o.members()
                    .flatMap(list -> compared.computeIfAbsent(list, l -> missing(expected, new TreeSet<>(l))))
                    .ifPresent(mismatch -> sentences.add(mismatch.sentence(o.node())));
        }
        return sentences;
    }

    private static Optional<MemberMismatch> missing(SortedSet<String> expected, SortedSet<String> listed) {
        return listed.containsAll(expected)
                ? Optional.empty()
                : Optional.of(MemberMismatch.of(expected, listed, Set.of()));
    }

    /** Whether a node is isolated: other nodes report member lists, but none lists this node and it lists none of them. */
    public static boolean isAlone(Inventory.Cluster cluster, String node, Map<String, NodeObservation> view) {
        Optional<NodeObservation> own = observed(view, node);
        if (own.isEmpty() || own.get().members().isEmpty()) {
            return false;
        }
        List<String> listed = own.get().members().get();
        boolean othersList = false;
        // Status asks this for every node, so it returns at the first link instead of collecting all others.
        for (Inventory.Node other : cluster.nodes()) {
            Optional<NodeObservation> seen = observed(view, other.name())
                    .filter(o -> !other.name().equals(node)
                            && o.members().isPresent()
                            && o.group().equals(own.get().group()));
            if (seen.isPresent()) {
                if (listed.contains(seen.get().member())
                        || seen.get().members().orElseThrow().contains(own.get().member())) {
                    return false;
                }
                othersList = true;
            }
        }
        return othersList;
    }

    private static Optional<NodeObservation> observed(Map<String, NodeObservation> view, String node) {
        return Optional.ofNullable(view.get(node));
    }

    /**
     * The groups of answering nodes that list each other, largest first. A cluster that is whole has one. Empty if the lists overlap, as
     * they do while the members are changing, or if the cluster has roles or shards.
     */
    public static List<List<String>> sides(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        List<NodeObservation> answering = cluster.nodeNames().stream()
                .flatMap(node -> observed(view, node).stream())
                .filter(NodeObservation::answers)
                .toList();
        if (answering.stream().anyMatch(o -> o.members().isEmpty() || !o.group().equals(GroupId.NONE))) {
            return List.of();
        }
        List<List<String>> sides = answering.stream()
                .map(own -> answering.stream()
                        .filter(other ->
                                other.equals(own) || own.members().orElseThrow().contains(other.member()))
                        .map(NodeObservation::node)
                        .toList())
                .distinct()
                .sorted(Comparator.comparing(side -> -side.size()))
                .toList();
        return sides.stream().mapToInt(List::size).sum() == answering.size() ? sides : List.of();
    }

    /** Names the sides of a partition; empty if there is none. */
    public static Optional<String> partition(Inventory.Cluster cluster, Map<String, NodeObservation> view) {
        List<List<String>> sides = sides(cluster, view);
        if (sides.size() < 2) {
            return Optional.empty();
        }
        String names =
                sides.stream().map(side -> "[" + NameLists.text(side) + "]").collect(Collectors.joining(" and "));
        return Optional.of(cluster.name() + " is partitioned: " + names
                + " run as separate clusters, and do not get each other's writes");
    }
}
