package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.List;
import java.util.Optional;

/** Plans the finalize phase that an upgrade left pending. */
public final class FinalizePlanner {
    private FinalizePlanner() {}

    /** The plan keeps the hop's versions, so that the phase sees the same values as it would have during the upgrade. */
    public static PlanResult plan(PlanInputs in, String rollout, PlannedHop upgraded) {
        Optional<Refused> refused = in.notReady().or(() -> behind(in, upgraded.to()));
        if (refused.isPresent()) {
            return refused.get();
        }
        PhaseSpec spec = in.recipe().phases().get(Phase.FINALIZE);
        if (spec == null) {
            return new Refused(
                    RefusalCode.NOT_FINALIZABLE, "recipe " + in.recipe().name() + " no longer has a finalize phase");
        }
        Plan.PlannedStep step =
                new Plan.PlannedStep(Phase.FINALIZE, spec.on(), spec.within(), true, spec.estimate(), false);
        Plan.Lane lane = new Plan.Lane(in.cluster().nodeNames().get(0), List.of(step));
        PlannedHop hop = new PlannedHop(
                upgraded.from(),
                upgraded.to(),
                0,
                Mode.SOFT,
                UpgradeRules.FullStop.STOP_ALL,
                List.of(new Reason(
                        Reason.Code.FINALIZE, "no node leaves service to finalize rollout " + rollout, true)),
                List.of(),
                upgraded.downgrade(),
                upgraded.artifact(),
                List.of(new RollbackNote(false, "finalization cannot be undone", Optional.empty())),
                RollbackPath.NONE,
                Optional.empty());
        return new PlanResult.Planned(
                new PlanBuilder(in.cluster(), in.recipe(), in::member, RolloutOptions.DEFAULT, in.now(), in.by())
                        .build(
                                new Operation.Finalize(),
                                List.of(hop),
                                List.of(new Plan.Batch("finalize", List.of(lane), true))));
    }

    private static Optional<Refused> behind(PlanInputs in, Version target) {
        String cluster = in.cluster().name();
        return in.cluster().nodes().stream()
                .filter(n -> !in.version(n).equals(target))
                .map(n -> n.name() + " runs " + in.version(n) + ", not " + target
                        + "; upgrade it first with 'rota upgrade " + cluster + " --to " + target + "'")
                .findFirst()
                .or(() -> in.unobservedMembers().stream()
                        .findFirst()
                        .map(member -> "the version of member " + member
                                + " is unknown; add it to the inventory, or remove it from the product"))
                .map(why -> new Refused(RefusalCode.NOT_FINALIZABLE, cluster + " cannot be finalized: " + why));
    }
}
