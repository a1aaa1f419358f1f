package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What it means for the neighbours' clusters that a host is out of service. */
public final class HostTurn {
    private HostTurn() {}

    /** These neighbours and the planned nodes beside them. */
    public static Set<String> nodes(List<Neighbour> neighbours) {
        return neighbours.stream().flatMap(n -> Stream.of(n.node(), n.beside())).collect(Collectors.toSet());
    }

    /** Whether all nodes of a neighbour's group are on its host, so that no turn can keep the group in service. */
    public static boolean outage(Neighbour n, List<Neighbour> all) {
        return n.group().absent() == 0
                && nodes(all.stream()
                                .filter(other -> other.beside().equals(n.beside()))
                                .toList())
                        .containsAll(n.group().nodes());
    }

    /** Why a neighbour's group would lose its quorum without the nodes {@code out}. */
    public static Optional<String> quorumLost(Neighbour n, Set<String> out, Map<String, NodeObservation> view) {
        if (!n.group().checks().quorum()) {
            return Optional.empty();
        }
        SortedMap<String, String> members = new TreeMap<>();
        n.group().nodes().forEach(node -> members.put(node, node));
        view.forEach((node, o) -> {
            if (n.group().has(node) || !o.group().equals(n.group().id())) {
                members.put(node, o.member());
            }
        });
        return n.group()
                .quorum(members, view)
                .map(quorum -> quorum.lostWithout(n.group().among(out)))
                .orElse(Optional.of("no node reports the voting members, so the quorum cannot be checked"))
                .map(why -> "cluster " + n.cluster() + " shares the host of " + n.beside() + ", and " + why
                        + n.group().id().where());
    }
}
