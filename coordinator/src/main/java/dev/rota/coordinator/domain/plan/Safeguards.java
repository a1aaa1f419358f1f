package dev.rota.coordinator.domain.plan;

import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import java.util.List;

/**
 * The product's requirements that a rollout enforces.
 *
 * @param quorum a majority of the members must stay up in soft mode
 * @param votersListed the nodes report the voting members; otherwise the member lists and the inventory are used
 * @param okToStop the product is asked before a node is taken out
 * @param finalizes the recipe has a finalize phase
 * @param absent excluded nodes that were down at planning; they are not among the plan's members
 */
public record Safeguards(
        boolean quorum, boolean votersListed, boolean okToStop, boolean finalizes, List<String> absent) {
    /** No requirements. */
    public static final Safeguards NONE = new Safeguards(false, false, false, false, List.of());

    public Safeguards {
        absent = List.copyOf(absent);
    }

    /** What a recipe requires. */
    public static Safeguards of(Recipe recipe, List<String> absent) {
        Recipe.Availability needs = recipe.availability();
        return new Safeguards(
                needs.quorum(),
                needs.quorum() && needs.voters().isPresent(),
                !needs.okToStop().isEmpty(),
                recipe.phases().containsKey(Phase.FINALIZE),
                absent);
    }
}
