package dev.rota.coordinator.plan;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.domain.plan.Safeguards;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adapts the plan of a rollout in progress to another revision of its recipe. The steps and their order stay. */
public final class RecipeChange {
    private final Plan plan;
    private final Recipe recipe;

    public RecipeChange(Plan plan, Recipe recipe) {
        this.plan = plan;
        this.recipe = recipe;
    }

    /** Why the plan cannot continue from that batch with the new revision. */
    public Optional<String> obstacle(int batch) {
        for (NodeGroup group : plan.safeguards().groups()) {
            Recipe own = recipe.forRole(group.id().role());
            if (!group.checks().equals(NodeGroup.Checks.of(group.checks().quorum() ? own.withQuorum() : own))
                    || (!group.id().role().isEmpty()
                            && recipe.role(group.id().role()).isEmpty())
                    || group.id().shard().isEmpty() == own.clustering().shard().isPresent()) {
                return Optional.of("it adds or removes a query, the quorum or 'ok_to_stop'"
                        + group.id().where());
            }
        }
        if (plan.membersCompared() != recipe.clustering().members().isPresent()) {
            return Optional.of("it " + (plan.membersCompared() ? "removes" : "adds") + " the query 'members'");
        }
        if (plan.replicasCompared()
                && recipe.clustering().replicas().isEmpty()
                && plan.safeguards().groups().isEmpty()) {
            return Optional.of("it removes the query 'replicas'");
        }
        if (!recipe.availability().okToStop().isEmpty() && !plan.safeguards().okToStop() && plan.maxUnavailable() > 1) {
            return Optional.of("it adds 'ok_to_stop', and the plan takes nodes out in parallel");
        }
        if (plan.options().restores() == RestorePolicy.MOVE_ASIDE
                && RestorePolicy.of(recipe).backsUp()) {
            return Optional.of("its restore no longer keeps what it replaces in ${replaced.dir}, as the plan promises");
        }
        return steps(batch)
                .filter(step -> step.acts()
                        && !step.phase().runsCommand()
                        && !step.phase().copies()
                        && plan.safeguards().neighbours().stream()
                                .noneMatch(n -> n.phases().contains(step.phase()))
                        && !plan.bySystem(step.phase(), step.undo())
                        && spec(step).isEmpty())
                .map(step -> "it lacks the step '" + step.title() + "', which the plan still needs")
                .findFirst();
    }

    /** The phases of an upgrade's recipe that the plan has no step for, and that therefore do not run. */
    public List<Phase> unplanned() {
        Set<Phase> planned =
                steps(0).map(PlannedStep::phase).collect(Collectors.toCollection(() -> EnumSet.noneOf(Phase.class)));
        return plan.operation() instanceof Operation.Upgrade
                ? recipe.phases().keySet().stream()
                        .filter(p -> !planned.contains(p))
                        .toList()
                : List.of();
    }

    /** The plan with the new revision's time limits, gate and requirements. A quorum is never dropped. */
    public Plan plan() {
        List<Batch> batches = plan.batches().stream()
                .map(b -> new Batch(
                        b.title(), b.lanes().stream().map(this::adapted).toList(), b.safePoint()))
                .toList();
        GateSettings gate = recipe.modules()
                .filter(m -> plan.reload().isPresent())
                .map(m -> m.gate(plan.operation().recovers()))
                .orElse(plan.operation().gate(recipe));
        Safeguards safeguards = Safeguards.of(
                plan.safeguards().quorum() ? recipe.withQuorum() : recipe,
                plan.safeguards().absent(),
                plan.safeguards().groups(),
                plan.safeguards().neighbours());
        RestorePolicy restores = plan.options().restores();
        return plan.withRecipe(recipe.digest(), batches, plan.options().gate().applyTo(gate), safeguards)
                .withOptions(plan.options().withRestores(restores.keeps() ? RestorePolicy.of(recipe) : restores));
    }

    private Lane adapted(Lane lane) {
        return new Lane(
                lane.node(),
                lane.steps().stream()
                        .map(step -> spec(step)
                                .filter(s -> !step.isBackupCheck() && step.check() != HealthCheck.WATCH)
                                .map(s -> new PlannedStep(
                                        step.phase(),
                                        s.on(),
                                        s.within(),
                                        true,
                                        step.estimate(),
                                        step.back(),
                                        step.undo(),
                                        step.check()))
                                .orElse(step))
                        .toList());
    }

    private Optional<PhaseSpec> spec(PlannedStep step) {
        if (plan.bySystem(step.phase(), step.undo())) {
            return Optional.empty();
        }
        if (step.phase().runsSql()) {
            return recipe.installation().sql();
        }
        return plan.reload().isPresent()
                ? recipe.modules().flatMap(m -> m.phase(step.phase(), step.back()))
                : recipe.phase(step.phase(), step.back(), plan.reconfiguration().map(Reconfiguration::strongest))
                        .filter(s -> !step.undo() || !s.undo().isEmpty());
    }

    private Stream<PlannedStep> steps(int firstBatch) {
        return plan.batches().stream().skip(Math.max(0, firstBatch)).flatMap(Batch::steps);
    }
}
