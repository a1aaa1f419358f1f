package dev.rota.contract.recipe;

import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Query;
import java.util.List;
import java.util.Optional;

/**
 * One kind of node of a product. An empty setting means that the recipe's top-level one applies.
 *
 * @param maxUnavailable lowers a plan's limit for the nodes of this role
 * @param minServing raises a plan's limit for the nodes of this role; 0 if the recipe gives none
 */
public record NodeRole(
        String name,
        Optional<Query> detect,
        Optional<List<Condition>> health,
        Optional<Query> members,
        Optional<Query> replicas,
        Optional<Query> master,
        Optional<Boolean> quorum,
        Optional<Query> voters,
        Optional<List<Condition>> okToStop,
        Optional<Query> shard,
        Optional<Integer> maxUnavailable,
        int minServing) {
    /** The parameter that holds a node's role. A recipe with roles has it without declaring it. */
    public static final String PARAMETER = "role";
}
