package dev.rota.coordinator.plan;

import dev.rota.contract.MigrationChain;
import dev.rota.contract.Phase;
import dev.rota.contract.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.Plan.PlannedStep;
import dev.rota.coordinator.domain.PlannedHop;
import dev.rota.coordinator.domain.Release;
import dev.rota.coordinator.domain.WayBack;
import java.util.List;
import java.util.Optional;

/** How a node's turn in a hop is taken back, as far as recipe and catalogue tell. */
final class WaysBack {
    private WaysBack() {}

    /** Of a hop that comes after these. Where nodes share their data and take turns, old ones run on what new ones write all the time. */
    static WayBack of(
            PlanInputs in, Hop hop, Mode mode, List<PlannedHop> before, Estimates estimates, String obstacle) {
        Recipe recipe = in.recipe();
        Optional<Release.ArtifactRef> artifact = before.isEmpty()
                ? in.release(hop.from()).map(Release::artifact)
                : Optional.of(before.get(before.size() - 1).artifact());
        boolean kept = keepsData(recipe, hop);
        return new WayBack(
                steps(recipe, estimates).stream()
                        .filter(s -> !kept || s.phase() != Phase.RESTORE)
                        .toList(),
                artifact,
                kept || recipe.downgradeAllowed() || (recipe.dataShared() && mode == Mode.SOFT),
                obstacle);
    }

    /** Whether all the hop runs is the script for hops within a series, which leaves the data as it is. */
    static boolean keepsData(Recipe recipe, Hop hop) {
        return recipe.path()
                .migrations()
                .flatMap(MigrationChain::withinSeries)
                .filter(script -> hop.scripts().equals(List.of(script)))
                .isPresent();
    }

    /** What the recipe does of its own when it goes back. */
    static List<PlannedStep> steps(Recipe recipe, Estimates estimates) {
        return recipe.rollback().values().stream()
                .map(s -> new PlannedStep(
                        s.phase(), s.on(), s.within(), true, s.estimate().or(() -> estimates.of(s.phase())), true))
                .toList();
    }
}
