package dev.rota.contract.recipe;

import dev.rota.contract.action.Query;
import java.util.List;
import java.util.Optional;

/**
 * How a product's nodes form a cluster.
 *
 * @param clustered whether they form one at all
 * @param dataShared the nodes share their data, so it is never restored while one of them serves
 * @param member template of the node's name inside the product's cluster
 * @param members finds the members as this node's product reports them; absent for products without a cluster
 * @param replicas returns name-value pairs that must be equal on all members before one may leave; absent if not needed
 * @param master finds the product's master, group {@code member}; absent if there is none or it cannot be determined
 * @param roles in upgrade order; empty if all nodes are alike
 * @param shard finds the group of replicas that the node belongs to; group {@code shard}
 */
public record Clustering(
        boolean clustered,
        boolean dataShared,
        String member,
        Optional<Query> members,
        Optional<Query> replicas,
        Optional<Query> master,
        List<NodeRole> roles,
        Optional<Query> shard) {
    Clustering forRole(NodeRole role) {
        return new Clustering(
                clustered,
                dataShared,
                member,
                role.members().or(() -> members),
                role.replicas().or(() -> replicas),
                role.master().or(() -> master),
                roles,
                role.shard().or(() -> shard));
    }
}
