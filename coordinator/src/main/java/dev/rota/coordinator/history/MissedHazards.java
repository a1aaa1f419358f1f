package dev.rota.coordinator.history;

import dev.rota.contract.Recipe;
import dev.rota.contract.Recipe.Hazard;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.mode.SchemaHazards;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies a recipe's hazards to upgrades that were planned before the recipe listed them. The engine uses only the plan. */
public final class MissedHazards {
    /** Takes every plan at its word. */
    public static final MissedHazards NONE = new MissedHazards(Optional.empty());

    private final List<Hazard> hazards;

    /** Finds none without a recipe. */
    public MissedHazards(Optional<Recipe> recipe) {
        this.hazards = recipe.map(Recipe::hazards).orElse(List.of());
    }

    /** Describes the hazard that a hop passes although it is soft. */
    public Optional<String> of(Plan plan, PlannedHop hop) {
        return hop.mode() == Mode.SOFT ? passed(plan, hop) : Optional.empty();
    }

    private Optional<String> passed(Plan plan, PlannedHop hop) {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return Optional.empty();
        }
        SortedMap<String, String> facts = new TreeMap<>(plan.evidence().assumed());
        facts.putAll(plan.evidence().detected());
        facts.put(FactValues.APPLY_SQL, plan.runsSql(hop) ? "yes" : "no");
        return SchemaHazards.first(hazards, hop.from(), hop.to(), facts).map(h -> h.release() + " " + h.why());
    }

    /** Whether a hop passes a hazard with nodes on both releases, so that the cluster's data is not what its plan assumed. */
    boolean converts(Plan plan, PlannedHop hop) {
        return passed(plan, hop).isPresent()
                && (hop.mode() == Mode.SOFT
                        || !RollbackFeasibility.of(plan, hop).upgradedBefore().isEmpty());
    }
}
