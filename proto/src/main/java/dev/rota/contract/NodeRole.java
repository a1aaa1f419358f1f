package dev.rota.contract;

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
        Optional<Recipe.Query> detect,
        Optional<List<Condition>> health,
        Optional<Recipe.Query> members,
        Optional<Recipe.Query> replicas,
        Optional<Recipe.Query> master,
        Optional<Boolean> quorum,
        Optional<Recipe.Query> voters,
        Optional<List<Condition>> okToStop,
        Optional<Recipe.Query> shard,
        Optional<Integer> maxUnavailable,
        int minServing) {
    /** The parameter that holds a node's role. A recipe with roles has it without declaring it. */
    public static final String PARAMETER = "role";
}
