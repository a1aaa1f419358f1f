package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.Hazard;
import dev.rota.contract.version.Change;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.FactValues;
import dev.rota.coordinator.plan.mode.SchemaHazards;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.plan.upgrade.RollbackPaths;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies the current recipe, rehearsals and evidence from production to upgrades that were planned before those were known. */
public final class MissedHazards {
    /** Knows no hazards beyond those in the plans. */
    public static final MissedHazards NONE = new MissedHazards(Optional.empty(), CoordinatorState.empty());

    private final List<Hazard> hazards;
    private final Optional<Recipe> recipe;
    private final CoordinatorState state;
    private final Rehearsals rehearsals;

    public MissedHazards(Optional<Recipe> recipe, CoordinatorState state) {
        this.recipe = recipe;
        this.state = state;
        this.rehearsals = state.registry().rehearsals();
        this.hazards = recipe.map(r -> r.upgrades().hazards()).orElse(List.of());
    }

    /** Describes the hazard to the data that a hop passes although it is soft. */
    public Optional<String> of(Plan plan, PlannedHop hop) {
        return hop.mode() == Mode.SOFT ? passed(plan, hop, false) : Optional.empty();
    }

    /** The same for a hazard that leaves the data as it is, and so is no obstacle to a rollback. */
    public Optional<String> unmixable(Plan plan, PlannedHop hop) {
        return hop.mode() == Mode.SOFT ? passed(plan, hop, true) : Optional.empty();
    }

    /** What a rehearsal has found against a rollback that keeps the data, if the hop's plan allows one. */
    private Optional<String> rehearsed(Plan plan, PlannedHop hop) {
        if (!(plan.operation() instanceof Operation.Upgrade) || !keepsData(hop)) {
            return Optional.empty();
        }
        return RehearsalRules.conversion(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact())
                .or(() -> RehearsalRules.hazard(rehearsals, plan.cluster(), hop.from(), hop.to(), hop.artifact())
                        .map(Reason::sentence));
    }

    private Optional<String> passed(Plan plan, PlannedHop hop, boolean keepsData) {
        if (!(plan.operation() instanceof Operation.Upgrade)) {
            return Optional.empty();
        }
        SortedMap<String, String> facts = new TreeMap<>(plan.evidence().assumed());
        facts.putAll(plan.evidence().detected());
        facts.put(FactValues.APPLY_SQL, plan.runsSql(hop) ? "yes" : "no");
        return SchemaHazards.all(hazards, hop.from(), hop.to(), facts)
                .filter(h -> h.keepsData() == keepsData)
                .findFirst()
                .map(h -> h.release() + " " + h.why());
    }

    /** The evidence from production against a hop, newest first. */
    public Stream<HopFailure> failures(Plan plan, PlannedHop hop) {
        return state.registry().hopFailures().stream().filter(f -> f.hop().equals(hop.key(plan.product())));
    }

    /** The evidence for rolling back a hop without a restore. A failure in production outweighs all other. */
    public PlanEvidence.Source rollbackEvidence(Plan plan, PlannedHop hop) {
        return failures(plan, hop).findAny().isPresent()
                ? PlanEvidence.Source.UNPROVEN
                : new PlanEvidence(plan, recipe, rehearsals).rollback(hop);
    }

    /** The evidence against rolling back a rollout with its data, whether waived or not. */
    public Optional<HopFailure> doubt(RolloutState r) {
        return r.plan().hops().stream()
                .filter(hop -> !hop.downgrade() && hop.firstBatch() <= r.batch())
                .flatMap(hop -> failures(r.plan(), hop))
                .findFirst();
    }

    private Optional<HopFailure> binding(RolloutState r, PlannedHop hop) {
        return failures(r.plan(), hop)
                .filter(f -> !hop.downgrade() && !f.waivedFor().contains(r.id()))
                .findFirst();
    }

    /** The evidence that makes a plan stale. That of its own rollout does not. */
    public Optional<String> refutation(Plan plan) {
        return plan.hops().stream()
                .filter(hop -> RehearsalRules.upgrades(plan))
                .flatMap(hop -> failures(plan, hop)
                        .filter(f -> state.rollout(f.rollout())
                                .filter(r -> r.plan().id().equals(plan.id()))
                                .isEmpty())
                        .filter(f -> (hop.mode() == Mode.SOFT && f.kind() == HopFailure.Kind.MIXED)
                                || (plan.rollbackOf().isEmpty() && keepsData(hop))))
                .map(f -> f.sentence() + (plan.rollbackOf().isPresent() ? ", so it needs --mode full-stop" : ""))
                .findFirst();
    }

    private static boolean keepsData(PlannedHop hop) {
        return !hop.rollbackPath().needsBackup()
                && (hop.mode() == Mode.SOFT || hop.rollbackPath().readsNewerData());
    }

    /** The hop with the stricter of its stored rollback path and that of a changed recipe. */
    PlannedHop corrected(Plan plan, PlannedHop hop) {
        return revised(plan, hop)
                .map(r -> hop.withRollbackPath(
                        RollbackPaths.stricter(hop, r, hop.mode() == Mode.SOFT && !noLongerSoft(plan, hop))))
                .orElse(hop);
    }

    /** A rollout that has adopted the recipe has its digest, but keeps the planned path. */
    private Optional<Recipe> revised(Plan plan, PlannedHop hop) {
        return recipe.filter(r -> plan.operation() instanceof Operation.Upgrade
                && !hop.downgrade()
                && (!r.digest().equals(plan.recipeDigest())
                        || state.rollouts().values().stream()
                                .anyMatch(s -> s.plan().id().equals(plan.id())
                                        && s.amendments().stream()
                                                .anyMatch(a -> a.kind() != Amendment.Kind.OVERTAKEN))));
    }

    private boolean noLongerSoft(Plan plan, PlannedHop hop) {
        return hop.mode() == Mode.SOFT
                && revised(plan, hop)
                        .filter(r -> !r.upgrades()
                                        .procedure()
                                        .soft(
                                                Change.of(
                                                        hop.from(),
                                                        hop.to(),
                                                        r.versioning().seriesParts()),
                                                false)
                                && !r.downgradeAllowed(hop.from(), hop.to()))
                        .isPresent()
                && !state.release(plan.product(), hop.to())
                        .flatMap(Release::soft)
                        .orElse(false);
    }

    /** Why a node that has run or migrated to the new release must not be rolled back as its plan says. */
    public Optional<NodeRollback.Ban> ban(RolloutState r) {
        Plan plan = r.plan();
        PlannedHop hop = r.hop();
        RollbackPath path = hop.rollbackPath();
        if (!(plan.operation() instanceof Operation.Upgrade)
                || r.nodes().keySet().stream().noneMatch(n -> r.begun(n, Phase.START) || r.begun(n, Phase.MIGRATE))) {
            return Optional.empty();
        }
        boolean rejoins = plan.first(hop, Phase.JOIN).isPresent();
        boolean restores = !rejoins && !path.readsNewerData() && !path.whileMixed();
        RollbackPath now = corrected(plan, hop).rollbackPath();
        boolean stillMixed = now.whileMixed() && path.whileMixed() && now.endsAtDrain() == path.endsAtDrain();
        boolean withdrawn =
                !restores && (noLongerSoft(plan, hop) || (!rejoins && !now.readsNewerData() && !stillMixed));
        return of(plan, hop)
                .or(() -> Optional.of(correction(hop)).filter(why -> withdrawn))
                .map(why -> new NodeRollback.Ban(why, false))
                .or(() -> binding(r, hop)
                        .filter(f -> hop.mode() == Mode.SOFT
                                && (!restores || f.rollout().equals(r.id())))
                        .map(f -> new NodeRollback.Ban(
                                f.sentence() + ", so the rollback could leave no working node", true)));
    }

    /** The cause, if the recipe has withdrawn its promise. */
    public static String correction(PlannedHop hop) {
        return "the current recipe does not let " + hop.from() + " run on the data of " + hop.to();
    }

    /** What a rehearsal or production has shown against a rollback that keeps the data. */
    public Optional<String> finding(RolloutState r, PlannedHop hop) {
        return rehearsed(r.plan(), hop).or(() -> binding(r, hop).map(HopFailure::sentence));
    }

    /** Whether the cluster's data is not what the hop's plan assumed, as after passing a hazard with nodes on both releases. */
    boolean converts(RolloutState r, PlannedHop hop) {
        Plan plan = r.plan();
        return finding(r, hop).isPresent()
                || noLongerSoft(plan, hop)
                || (passed(plan, hop, false).isPresent()
                        && (hop.mode() == Mode.SOFT
                                || !RollbackFeasibility.of(plan, hop)
                                        .upgradedBefore()
                                        .isEmpty()));
    }
}
