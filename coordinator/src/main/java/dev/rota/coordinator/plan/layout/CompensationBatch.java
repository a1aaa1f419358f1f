package dev.rota.coordinator.plan.layout;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the batch that undoes preparatory phases in reverse order once all nodes serve again. */
public final class CompensationBatch {
    private CompensationBatch() {}

    /**
     * The batch, if the recipe has anything to undo.
     *
     * @param nodes the first node makes the announcements
     */
    public static Optional<Batch> batch(Recipe recipe, List<String> nodes, Estimates estimates) {
        List<Lane> lanes = nodes.stream()
                .map(n -> new Lane(n, steps(recipe, n.equals(nodes.get(0)), estimates)))
                .filter(lane -> !lane.steps().isEmpty())
                .toList();
        return lanes.isEmpty() ? Optional.empty() : Optional.of(new Batch("undo", lanes, true));
    }

    private static List<PlannedStep> steps(Recipe recipe, boolean announces, Estimates estimates) {
        return Stream.of(Phase.ANNOUNCE, Phase.CHECK, Phase.STAGE)
                .filter(p -> p != Phase.ANNOUNCE || announces)
                .flatMap(p -> Optional.ofNullable(recipe.phases().get(p)).stream())
                .filter(spec -> !spec.undo().isEmpty())
                .map(spec -> PlannedStep.undo(spec.phase(), spec.on(), spec.within(), estimates.of(spec.phase())))
                .toList();
    }
}
