package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.recipe.Availability;
import dev.rota.contract.recipe.Recipe;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Nodes that stand in for each other: those of one role and shard, or else the whole cluster. Limits, quorum, member lists and replicas
 * are judged within a group.
 *
 * @param absent the number of further nodes that were down at planning and may belong to it
 * @param minServing 0 if the group has only one node, whose turn is then an outage
 */
public record NodeGroup(GroupId id, Set<String> nodes, int absent, int maxUnavailable, int minServing, Checks checks) {
    public NodeGroup {
        nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
    }

    /**
     * What the recipe lets the gates check in a group.
     *
     * @param votersListed the nodes report the voting members; otherwise the member lists and the inventory are used
     */
    public record Checks(
            boolean quorum, boolean votersListed, boolean okToStop, boolean membersCompared, boolean replicasCompared) {
        /** The checks of a recipe, or of one of its roles. */
        public static Checks of(Recipe recipe) {
            Availability needs = recipe.availability();
            return new Checks(
                    needs.quorum(),
                    needs.quorum() && needs.voters().isPresent(),
                    !needs.okToStop().isEmpty(),
                    recipe.clustering().members().isPresent(),
                    recipe.clustering().replicas().isPresent());
        }
    }

    public boolean has(String node) {
        return nodes.contains(node);
    }

    /** Those of these nodes that belong to the group. */
    public SortedSet<String> among(Collection<String> some) {
        return some.stream().filter(this::has).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether it is a role or shard with a single node, which no rollout can keep in service. */
    public boolean single() {
        return !id.equals(GroupId.NONE) && nodes.size() == 1 && absent == 0;
    }

    /** Whether its turns must leave a majority up. */
    public boolean keepsQuorum() {
        return checks.quorum() && !single();
    }

    /**
     * Counts the group's voting members; empty if they should be reported and no node does.
     *
     * @param members the product's name for each node of the cluster. Those of other groups have no vote here, even if they are listed.
     */
    public Optional<Quorum> quorum(Map<String, String> members, Map<String, NodeObservation> view) {
        SortedMap<String, String> own = new TreeMap<>(members);
        own.keySet().retainAll(nodes);
        return Quorum.of(own, strangers(members), absent, checks.votersListed(), view);
    }

    /** The member names that only nodes of other groups have. */
    public Set<String> strangers(Map<String, String> members) {
        Set<String> names = new TreeSet<>();
        members.forEach((node, member) -> {
            if (!has(node)) {
                names.add(member);
            }
        });
        nodes.stream().map(members::get).filter(Objects::nonNull).forEach(names::remove);
        return names;
    }
}
