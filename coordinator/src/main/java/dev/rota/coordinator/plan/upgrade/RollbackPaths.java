package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.MigrationChain;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.mode.ModeDecision;
import dev.rota.coordinator.plan.path.Hop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives a hop's rollback path from the recipe and the catalogue. */
public final class RollbackPaths {
    private RollbackPaths() {}

    /**
     * The rollback path of the hop that follows {@code before}. With shared data in soft mode, old nodes already run on what new ones
     * write.
     *
     * @param converts a rehearsal found that the old release cannot use what the new one leaves, whatever the recipe says
     */
    static RollbackPath of(
            PlanInputs in,
            Hop hop,
            ModeDecision decision,
            List<PlannedHop> before,
            Estimates estimates,
            String obstacle,
            boolean converts) {
        Recipe recipe = in.recipe();
        Optional<Release.ArtifactRef> artifact = before.isEmpty()
                ? in.release(hop.from()).map(Release::artifact)
                : Optional.of(before.get(before.size() - 1).artifact());
        RollbackPath path = of(recipe, hop, decision, artifact, estimates, obstacle, converts);
        return new RollbackPath(
                withDrain(in, path.steps(), estimates),
                artifact,
                path.readsNewerData(),
                path.whileMixed(),
                obstacle,
                path.needsBackup(),
                path.endsAtDrain());
    }

    static RollbackPath of(
            Recipe recipe,
            Hop hop,
            ModeDecision decision,
            Optional<Release.ArtifactRef> artifact,
            Estimates estimates,
            String obstacle,
            boolean converts) {
        Mode mode = decision.mode();
        boolean kept = !converts && keepsData(recipe, hop.scripts());
        // In a soft hop, nodes of the old release would use what the new one writes.
        boolean asIfSoft = decision.keepsData() && (recipe.clustering().dataShared() || BatchLayout.joins(recipe));
        boolean downgrades = recipe.downgradeAllowed(hop.from(), hop.to());
        boolean whileMixed = !converts && !downgrades && recipe.downgrade().whileMixed() && mode == Mode.SOFT;
        // One node's revert would change the shared data that upgraded nodes use. The old release runs on it unchanged.
        boolean revertsShared =
                mode == Mode.SOFT && recipe.clustering().dataShared() && !new DataFit(recipe).migratesOnce();
        return new RollbackPath(
                steps(recipe, estimates).stream()
                        .filter(s -> !revertsShared || s.phase() != Phase.MIGRATE)
                        .filter(s -> !kept || s.phase() != Phase.RESTORE)
                        .toList(),
                artifact,
                !converts
                        && (kept
                                || downgrades
                                || asIfSoft
                                || (recipe.clustering().dataShared() && mode == Mode.SOFT)),
                whileMixed,
                obstacle,
                converts && mode == Mode.SOFT,
                whileMixed && recipe.downgrade().mixEndsAtDrain());
    }

    /**
     * A stored path, limited to what the current recipe also promises. The restore is that recipe's, because a rollback plan runs with it.
     *
     * @param soft whether the releases can still run together
     */
    public static RollbackPath stricter(PlannedHop hop, Recipe recipe, boolean soft) {
        RollbackPath stored = hop.rollbackPath();
        boolean reads = keepsData(recipe, hop.migrations())
                || recipe.downgradeAllowed(hop.from(), hop.to())
                || (soft && recipe.clustering().dataShared());
        boolean whileMixed = (stored.readsNewerData() || stored.whileMixed())
                && (reads ? stored.whileMixed() : soft && recipe.downgrade().whileMixed());
        List<PlannedStep> steps = Stream.concat(
                        stored.steps().stream()
                                .filter(s -> s.phase() != Phase.RESTORE
                                        && (s.phase() != Phase.MIGRATE
                                                || recipe.rollback().containsKey(Phase.MIGRATE))),
                        steps(
                                        recipe,
                                        new Estimates(
                                                recipe,
                                                Map.of(),
                                                recipe.monitoring().gate()))
                                .stream()
                                .filter(s -> s.phase() == Phase.RESTORE && !keepsData(recipe, hop.migrations())))
                .toList();
        return new RollbackPath(
                steps,
                stored.artifact(),
                reads && stored.readsNewerData(),
                whileMixed,
                stored.obstacle(),
                stored.needsBackup(),
                stored.endsAtDrain()
                        || (whileMixed && !reads && recipe.downgrade().mixEndsAtDrain()));
    }

    /** Whether all the hop runs is the script for hops within a series, which leaves the data as it is. */
    static boolean keepsData(Recipe recipe, List<String> scripts) {
        return recipe.versioning()
                .path()
                .migrations()
                .flatMap(MigrationChain::withinSeries)
                .filter(script -> scripts.equals(List.of(script)))
                .isPresent();
    }

    /** The {@link #steps} for a plan whose stopped nodes may have to be drained after they were started. */
    public static List<PlannedStep> steps(PlanInputs in, Recipe recipe, Estimates estimates) {
        return withDrain(in, steps(recipe, estimates), estimates);
    }

    /** The lane of a stopped node has no drain that its rollback could reuse. */
    private static List<PlannedStep> withDrain(PlanInputs in, List<PlannedStep> steps, Estimates estimates) {
        PhaseSpec drain = in.recipe().phases().get(Phase.DRAIN);
        if (drain == null || in.stopped().isEmpty() || in.recipe().rollback().containsKey(Phase.DRAIN)) {
            return steps;
        }
        PlannedStep step =
                new PlannedStep(Phase.DRAIN, drain.on(), drain.within(), true, estimates.of(Phase.DRAIN), true);
        return Stream.concat(Stream.of(step), steps.stream()).toList();
    }

    /** The recipe's dedicated rollback steps. */
    public static List<PlannedStep> steps(Recipe recipe, Estimates estimates) {
        return recipe.rollback().values().stream()
                .map(s -> new PlannedStep(
                        s.phase(), s.on(), s.within(), true, s.estimate().or(() -> estimates.of(s.phase())), true))
                .toList();
    }
}
