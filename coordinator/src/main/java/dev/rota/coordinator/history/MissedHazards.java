package dev.rota.coordinator.history;

import dev.rota.contract.Recipe;
import dev.rota.contract.Recipe.Hazard;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.mode.SchemaHazards;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies recipe hazards and rehearsal findings to upgrades planned before they were known. The engine uses only the plan. */
public final class MissedHazards {
    /** Knows no hazards beyond those in the plans. */
    public static final MissedHazards NONE = new MissedHazards(Optional.empty(), Rehearsals.NONE);

    private final List<Hazard> hazards;
    private final Rehearsals rehearsals;

    public MissedHazards(Optional<Recipe> recipe, Rehearsals rehearsals) {
        this.rehearsals = rehearsals;
        this.hazards = recipe.map(Recipe::hazards).orElse(List.of());
    }

    /** Describes the hazard that a hop passes although it is soft. */
    public Optional<String> of(Plan plan, PlannedHop hop) {
        return hop.mode() == Mode.SOFT ? passed(plan, hop) : Optional.empty();
    }

    /** What a rehearsal has found against a rollback that keeps the data, if the hop's plan allows one. */
    public Optional<String> rehearsed(Plan plan, PlannedHop hop) {
        RollbackPath path = hop.rollbackPath();
        if (!(plan.operation() instanceof Operation.Upgrade)
                || path.needsBackup()
                || (hop.mode() != Mode.SOFT && !path.readsNewerData())) {
            return Optional.empty();
        }
        return RehearsalRules.conversion(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact())
                .or(() -> RehearsalRules.hazard(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact())
                        .map(Reason::sentence));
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
        return rehearsed(plan, hop).isPresent()
                || (passed(plan, hop).isPresent()
                        && (hop.mode() == Mode.SOFT
                                || !RollbackFeasibility.of(plan, hop)
                                        .upgradedBefore()
                                        .isEmpty()));
    }
}
