package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import java.util.List;

/**
 * The product's requirements that a rollout enforces.
 *
 * @param quorum a majority of the members must stay up in soft mode
 * @param votersListed the nodes report the voting members; otherwise the member lists and the inventory are used
 * @param okToStop the product is asked before a node is taken out
 * @param finalizes the recipe has a finalize phase
 * @param absent excluded nodes that were down at planning; they are not among the plan's members
 * @param groups in the order of the roles; empty if the recipe has neither roles nor shards. The flags above then hold if they do for any group.
 * @param neighbours the other nodes on the hosts of a patch
 */
public record Safeguards(
        boolean quorum,
        boolean votersListed,
        boolean okToStop,
        boolean finalizes,
        List<String> absent,
        List<NodeGroup> groups,
        List<Neighbour> neighbours) {
    /** No requirements. */
    public static final Safeguards NONE = new Safeguards(false, false, false, false, List.of(), List.of(), List.of());

    public Safeguards {
        absent = List.copyOf(absent);
        groups = List.copyOf(groups);
        neighbours = List.copyOf(neighbours);
    }

    /** What a recipe requires. */
    public static Safeguards of(
            Recipe recipe, List<String> absent, List<NodeGroup> groups, List<Neighbour> neighbours) {
        List<NodeGroup.Checks> checks = groups.isEmpty()
                ? List.of(NodeGroup.Checks.of(recipe))
                : groups.stream().map(NodeGroup::checks).toList();
        return new Safeguards(
                checks.stream().anyMatch(NodeGroup.Checks::quorum),
                checks.stream().anyMatch(NodeGroup.Checks::votersListed),
                checks.stream().anyMatch(NodeGroup.Checks::okToStop),
                recipe.phases().containsKey(Phase.FINALIZE),
                absent,
                groups,
                neighbours);
    }
}
