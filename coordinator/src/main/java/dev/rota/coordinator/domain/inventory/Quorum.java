package dev.rota.coordinator.domain.inventory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The voting members of a product, and the nodes that are known to be up among them. A member that Rota cannot observe counts as down.
 *
 * @param size the number of voting members
 * @param voting the nodes that are voting members
 * @param up the voting nodes that serve
 * @param unobserved the product's members that match no observed node
 */
public record Quorum(int size, SortedSet<String> voting, SortedSet<String> up, SortedSet<String> unobserved) {

    /**
     * Counts the members.
     *
     * @param members the product's name for each node that belongs to its cluster
     * @param strangers listed members that have no vote
     * @param absent the number of further nodes in the inventory
     * @param votersListed whether the nodes report the voting members; otherwise the member lists and the inventory are used
     * @return empty if the voting members should be reported and no node does
     */
    public static Optional<Quorum> of(
            Map<String, String> members,
            Set<String> strangers,
            int absent,
            boolean votersListed,
            Map<String, NodeObservation> view) {
        SortedSet<String> listed = new TreeSet<>();
        List<String> previous = List.of();
        for (String node : members.keySet()) {
            NodeObservation o = view.get(node);
            List<String> names = o == null ? previous : (votersListed ? o.voters() : o.members()).orElse(previous);
            if (!names.equals(previous)) {
                listed.addAll(names);
                previous = names;
            }
        }
        listed.removeAll(strangers);
        if (votersListed && listed.isEmpty()) {
            return Optional.empty();
        }
        SortedSet<String> voting = new TreeSet<>();
        SortedSet<String> up = new TreeSet<>();
        SortedSet<String> unobserved = new TreeSet<>(listed);
        members.forEach((node, member) -> {
            // Two nodes that claim one member name have one vote.
            boolean first = unobserved.remove(member);
            if (first || !votersListed) {
                voting.add(node);
                if (Optional.ofNullable(view.get(node))
                        .filter(NodeObservation::healthy)
                        .isPresent()) {
                    up.add(node);
                }
            }
        });
        int size = voting.size() + Math.max(unobserved.size(), votersListed ? 0 : absent);
        return Optional.of(new Quorum(size, voting, up, unobserved));
    }

    /** The fewest members that keep the product working. */
    public int majority() {
        return size / 2 + 1;
    }

    /** Returns a copy in which these nodes are up. */
    public Quorum with(Collection<String> nodes) {
        SortedSet<String> more = new TreeSet<>(up);
        nodes.stream().filter(voting::contains).forEach(more::add);
        return new Quorum(size, voting, more, unobserved);
    }

    /** Why a majority would not be up without these nodes; empty if it would. */
    public Optional<String> lostWithout(Collection<String> nodes) {
        SortedSet<String> left = new TreeSet<>(up);
        nodes.forEach(left::remove);
        if (left.size() >= majority()) {
            return Optional.empty();
        }
        List<String> down = new ArrayList<>();
        voting.stream().filter(n -> !up.contains(n) && !nodes.contains(n)).forEach(down::add);
        unobserved.forEach(member -> down.add(member + " (not observed by Rota)"));
        int unnamed = size - voting.size() - unobserved.size();
        if (unnamed > 0) {
            down.add(unnamed + " excluded");
        }
        return Optional.of("the quorum needs " + majority() + " of " + size + " members, and only " + left.size()
                + " would be up without " + names(nodes) + (down.isEmpty() ? "" : "; down or unknown: " + names(down)));
    }

    private static String names(Collection<String> all) {
        int shown = 5;
        return all.stream().limit(shown).collect(Collectors.joining(", "))
                + (all.size() > shown ? " and " + (all.size() - shown) + " more" : "");
    }
}
