package dev.rota.coordinator.domain.monitoring;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import dev.rota.internal.census.CensusItem.Mark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the census of a group's members with each other. They never answer at the same instant, so a difference counts only once
 * three successive observations have shown it.
 */
public final class MemberDifferences {
    /** Bounds the work in a large cluster. Each member is compared with those that follow it, so every one is some member's peer. */
    private static final int MAX_PEERS = 8;

    private final List<NodeObservation> members;

    /** Compares those of the nodes that are healthy. */
    public MemberDifferences(Collection<NodeObservation> nodes) {
        this.members = nodes.stream()
                .filter(NodeObservation::healthy)
                .sorted(Comparator.comparing(NodeObservation::node))
                .toList();
    }

    /** Another member's answer to a query. */
    public record Peer(String node, Census census, boolean otherRelease) {
        public boolean lacks(CensusItem item) {
            return census.loss(item, otherRelease).isPresent();
        }
    }

    /** The other members of a node's group that have answered a query, and are not passive. */
    public List<Peer> peers(NodeObservation own, String query) {
        return allPeers(own, query).limit(MAX_PEERS).toList();
    }

    private Stream<Peer> allPeers(NodeObservation own, String query) {
        return Stream.concat(
                        members.stream().filter(o -> o.node().compareTo(own.node()) > 0),
                        members.stream().filter(o -> o.node().compareTo(own.node()) < 0))
                .filter(o -> o.group().equals(own.group()))
                .flatMap(o -> Optional.ofNullable(o.census().get(query))
                        .filter(census -> !census.passive())
                        .map(census -> new Peer(o.node(), census, !o.version().equals(own.version())))
                        .stream());
    }

    /** A node's census, with a mark on each item that a peer lacks. {@code earlier} is the result of the previous observation. */
    public SortedMap<String, Census> marked(NodeObservation own, Map<String, Census> earlier) {
        SortedMap<String, Census> marked = new TreeMap<>();
        own.census().forEach((query, census) -> {
            List<Peer> peers = census.passive() ? List.of() : peers(own, query);
            Optional<Census> before = Optional.ofNullable(earlier.get(query));
            marked.put(
                    query,
                    census.with(census.stream()
                            .map(item -> item.shared()
                                            && !item.is(Mark.VOLATILE)
                                            && peers.stream().anyMatch(peer -> peer.lacks(item))
                                    ? item.with(next(before.map(c -> c.items().get(item.name()))))
                                    : item)));
        });
        return marked;
    }

    private static Mark next(Optional<CensusItem> before) {
        if (before.filter(i -> i.is(Mark.UNEVEN) || i.is(Mark.UNEVEN_TWICE)).isPresent()) {
            return Mark.UNEVEN;
        }
        return before.filter(i -> i.is(Mark.UNEVEN_ONCE)).isPresent() ? Mark.UNEVEN_TWICE : Mark.UNEVEN_ONCE;
    }

    /** Whether an item has one of these marks. */
    public static boolean any(Map<String, Census> queries, Mark... marks) {
        return queries.values().stream()
                .flatMap(Census::stream)
                .anyMatch(item -> Stream.of(marks).anyMatch(item::is));
    }

    /** Describes the differences among members whose census is {@link #marked}. Items that the same members lack share a sentence. */
    public List<String> warnings() {
        SortedMap<String, List<String>> items = new TreeMap<>();
        List<String> named = new ArrayList<>();
        for (NodeObservation own : members) {
            own.census()
                    .forEach((query, census) -> census.stream()
                            .filter(item -> item.is(Mark.UNEVEN) && !named.contains(item.name()))
                            .forEach(item -> {
                                named.add(item.name());
                                items.computeIfAbsent(
                                                contrast(
                                                        own.node(),
                                                        item,
                                                        allPeers(own, query).toList()),
                                                any -> new ArrayList<>())
                                        .add("'" + item.name() + "'");
                            }));
        }
        return items.entrySet().stream()
                .map(e -> "the members differ: " + e.getKey().formatted(NameLists.text(e.getValue())))
                .toList();
    }

    /** A format for the names of items, which says how the peers differ from a node. */
    public static String contrast(String node, CensusItem item, List<Peer> peers) {
        List<Peer> lacking = peers.stream().filter(peer -> peer.lacks(item)).toList();
        String others = NameLists.text(lacking.stream().map(Peer::node).sorted().toList());
        if (lacking.stream().noneMatch(peer -> peer.census().items().containsKey(item.name()))) {
            return others + (lacking.size() == 1 ? " lacks" : " lack") + " %s, which " + node + " has";
        }
        return item.defined()
                ? "%s on " + others + " is not as on " + node
                : "the count of %s is far lower on " + others + " than on " + node;
    }
}
