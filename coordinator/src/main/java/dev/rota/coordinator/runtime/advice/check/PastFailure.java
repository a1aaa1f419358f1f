package dev.rota.coordinator.runtime.advice.check;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.Collections;
import java.util.stream.Stream;

/** The step or gate at which a rollout has failed. */
record PastFailure(RolloutState rollout, StepRecord step) {
    /** The last failure of each node that no later attempt has mended. */
    static Stream<PastFailure> of(RolloutState r) {
        return r.nodes().keySet().stream()
                .flatMap(node -> Stream.of(false, true)
                        .flatMap(back -> r.historyOf(node).stream()
                                .filter(step -> !step.undo() && step.back() == back)
                                .reduce((earlier, later) -> later)
                                .stream()))
                .filter(PastFailure::failed)
                .map(step -> new PastFailure(r, step));
    }

    private static boolean failed(StepRecord step) {
        return step.outcome() != StepReport.Outcome.DONE && !step.unknown();
    }

    /** How often it has failed, without automatic retries. */
    int count() {
        long all = rollout.historyOf(step.node()).stream()
                .filter(r ->
                        failed(r) && r.batch() == step.batch() && r.phase() == step.phase() && r.back() == step.back())
                .count();
        return (int) Math.max(1, all - rollout.plan().options().failure().retries());
    }

    /** Whether a plan would try the same work again. */
    boolean repeatedBy(Plan plan) {
        if (plan.reload().isPresent() || rollout.plan().reload().isPresent()) {
            return loadsSame(plan);
        }
        // The same step is other work on restored data.
        if ((plan.restoresBackups() && !rollout.plan().restoresBackups())
                || plan.rejoins() != rollout.plan().rejoins()) {
            return false;
        }
        PlannedHop failed = rollout.plan().hopOf(step.batch());
        Version release = step.back() && failed.rollbackOf().isEmpty() ? failed.from() : failed.to();
        return plan.hops().stream()
                .filter(hop -> hop.to().equals(release))
                .anyMatch(hop -> repeatedIn(plan, hop, failed));
    }

    private boolean repeatedIn(Plan plan, PlannedHop hop, PlannedHop failed) {
        boolean gateOfCluster =
                step.gate().filter(gate -> gate != GatePurpose.VERIFY).isPresent();
        if (gateOfCluster) {
            return hop.mode() == failed.mode()
                    && plan.operation().kind() == rollout.plan().operation().kind();
        }
        return plan.batchesOf(hop).stream()
                .flatMap(batch -> batch.lane(step.node()).stream())
                .flatMap(lane -> lane.steps().stream())
                .anyMatch(planned -> planned.phase() == step.phase());
    }

    /** A reload of other files, or back to the previous ones, is other work. */
    private boolean loadsSame(Plan plan) {
        boolean wentBack = step.back() || rollout.plan().rollbackOf().isPresent();
        return wentBack == plan.rollbackOf().isPresent()
                && plan.reload()
                        .flatMap(next -> rollout.plan()
                                .reload()
                                .filter(failed -> failed.artifact().equals(next.artifact())
                                        && !Collections.disjoint(failed.names(), next.names())))
                        .isPresent();
    }

    /** Whether the node has come up since, and the plan only checks that, or whether the plan activates other files. */
    boolean mended(Situation s, Plan plan) {
        if (plan.returnsToLastGood()) {
            return !rollout.plan().returnsToLastGood();
        } else if (plan.reconfiguration().isPresent()) {
            return rollout.plan()
                    .reconfiguration()
                    .flatMap(failed -> s.seen(step.node()).flatMap(failed::editedAgain))
                    .isPresent();
        }
        return plan.operation().onlyCompensates()
                && !rollout.plan().operation().onlyCompensates()
                && step.phase() != Phase.UNDRAIN
                && s.healthy(step.node());
    }

    String task() {
        return "fix what failed the "
                + step.gate()
                        .map(gate -> gate.label() + " gate")
                        .orElse(step.phase().label() + " step") + " of " + step.node() + " in " + rollout.id();
    }
}
