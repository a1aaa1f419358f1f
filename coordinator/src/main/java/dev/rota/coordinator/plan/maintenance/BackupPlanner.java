package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the recipe's backup without any other change. The product is stopped only if the recipe needs that. */
public final class BackupPlanner {
    private static final Duration DRILL_LIMIT = Duration.ofHours(24);

    /** Until one has been measured. */
    private static final Duration DRILL_ESTIMATE = Duration.ofMinutes(2);

    private BackupPlanner() {}

    public static PlanResult plan(PlanInputs in, PlanRequest request) {
        PhaseSpec spec = in.recipe().phases().get(Phase.BACKUP);
        if (spec == null) {
            return noBackup(in);
        }
        SameVersionPlan staying = new SameVersionPlan(in, request);
        Optional<Refused> refused = staying.notReady(false);
        if (refused.isPresent()) {
            return refused.get();
        }
        List<String> running = running(in);
        if (running.isEmpty() || (in.recipe().backsUpStopped() && !in.stopped().isEmpty())) {
            return new Refused(
                    RefusalCode.VERSION_UNKNOWN,
                    "the product is not running on " + NameLists.text(in.stopped()),
                    "a backup would have to start it, so start it first");
        }
        return in.recipe().backsUpStopped()
                ? RestartPlanner.planBackup(in, request)
                : whileServing(in, request, spec, running, staying);
    }

    /**
     * Plans a drill on one node: that which holds the shared data of the newest backup, if it runs.
     *
     * @param saved the backups of any node, newest first
     */
    public static PlanResult drill(PlanInputs in, PlanRequest request, List<SavedBackup> saved) {
        if (!in.recipe().phases().containsKey(Phase.BACKUP)) {
            return noBackup(in);
        }
        SameVersionPlan staying = new SameVersionPlan(in, request);
        Optional<Refused> refused = staying.notReady(false);
        if (refused.isPresent()) {
            return refused.get();
        }
        List<String> running = running(in);
        Optional<String> node = Stream.concat(saved.stream().limit(1).map(SavedBackup::sharedNode), running.stream())
                .filter(running::contains)
                .findFirst();
        if (node.isEmpty()) {
            return new Refused(
                    RefusalCode.VERSION_UNKNOWN,
                    "the product is not running on " + NameLists.text(in.stopped()),
                    "a drill takes its programs and settings from the running one, so start it first");
        }
        Duration estimate = in.measured().getOrDefault(Phase.DRILL, DRILL_ESTIMATE);
        Plan.PlannedStep step =
                new Plan.PlannedStep(Phase.DRILL, PhaseSpec.On.SELF, DRILL_LIMIT, true, Optional.of(estimate), false);
        Plan.Batch batch = new Plan.Batch("prove the backup", List.of(new Plan.Lane(node.get(), List.of(step))), true);
        return new PlanResult.Planned(build(in, request, staying, batch, "a drill runs beside the product"));
    }

    private static Refused noBackup(PlanInputs in) {
        return new Refused(RefusalCode.RECIPE_UNFIT, "the recipe " + in.recipe().name() + " has no phase backup");
    }

    private static List<String> running(PlanInputs in) {
        return in.cluster().nodeNames().stream()
                .filter(node -> !in.stopped().contains(node))
                .toList();
    }

    private static PlanResult whileServing(
            PlanInputs in, PlanRequest request, PhaseSpec spec, List<String> running, SameVersionPlan staying) {
        Optional<Duration> estimate =
                Optional.ofNullable(in.measured().get(Phase.BACKUP)).or(spec::estimate);
        List<Plan.PlannedStep> steps =
                List.of(new Plan.PlannedStep(Phase.BACKUP, spec.on(), spec.within(), true, estimate, false));
        Plan.Batch batch = new Plan.Batch(
                "back up",
                running.stream().map(node -> new Plan.Lane(node, steps)).toList(),
                true);
        return new PlanResult.Planned(build(in, request, staying, batch, "the nodes are backed up while they serve")
                .withWarnings(in.stopped().stream()
                        .map(node -> node + " is not running, and is not backed up")
                        .toList()));
    }

    private static Plan build(
            PlanInputs in, PlanRequest request, SameVersionPlan staying, Plan.Batch batch, String why) {
        PlannedHop hop = new PlannedHop(
                staying.version(),
                staying.version(),
                0,
                Mode.SOFT,
                UpgradeRules.FullStop.STOP_ALL,
                List.of(new Reason(Reason.Code.BACKUP, why, true)),
                List.of(),
                false,
                staying.artifact(),
                List.of(new RollbackNote(true, "the release and the data are unchanged", Optional.empty())),
                RollbackPath.NONE,
                Optional.empty());
        return PlanBuilder.of(in, request, in::member)
                .replicasCompared(false)
                .basis(PlanBasis.stopped(in.stopped()))
                .build(new Operation.Backup(false), List.of(hop), List.of(batch));
    }
}
