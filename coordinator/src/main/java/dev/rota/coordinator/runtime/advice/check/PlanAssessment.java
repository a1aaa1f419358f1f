package dev.rota.coordinator.runtime.advice.check;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.history.UnfinishedRestore;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Downtime;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out what an acceptable plan costs in a situation, and what earlier rollouts say about its chances. */
record PlanAssessment(Situation s, Plan plan) {
    Remedy applyTo(Remedy draft) {
        Remedy remedy = draft.withPlan(Optional.of(plan))
                .withPartial(leavesNodesOutOfService())
                .withData(dataEffect().orElse(draft.data()))
                .withDowntime(downtime());
        List<PastFailure> repeated = repeatedFailures();
        if (!repeated.isEmpty()) {
            remedy = remedy.withFailures(count(repeated));
            // Which data to keep matters more than an earlier failure.
            boolean asksForSide = plan.rejoins() && draft.precondition().isPresent();
            remedy = asksForSide
                    ? remedy
                    : remedy.assuming(
                            HoldCode.STEP_FAILED.name(), repeated.get(0).task());
        }
        Optional<HopFailure> refutation = s.doubtAboutData().filter(this::startsRefutedRelease);
        if (refutation.isPresent()) {
            remedy = remedy.refutedBy(refutation.get().sentence());
        }
        if (needsOneCluster() && s.has(HoldCode.MEMBERS_DISAGREE)) {
            remedy = remedy.blockedBy(HoldCode.MEMBERS_DISAGREE.name(), "join the nodes that run apart")
                    .despite(Drawback.OBSTRUCTED);
        }
        Optional<String> perhapsWiped = s.lastNodeLeft();
        if (perhapsWiped.isPresent() && !remedy.loses()) {
            remedy = remedy.assuming(
                            DiagnosticCode.OUTSIDE.name(),
                            "check that " + perhapsWiped.get()
                                    + " still has the data, which leaving the cluster can wipe")
                    .despite(Drawback.RISKS_DATA);
        }
        return remedy;
    }

    private boolean leavesNodesOutOfService() {
        Set<String> verified = plan.nodesWith(Phase.VERIFY);
        return s.nodes().anyMatch(node -> !s.inService(node) && !verified.contains(node));
    }

    /** A plan that only starts nodes joins none, and its health gate needs all members to see each other. */
    private boolean needsOneCluster() {
        return plan.operation().keepsReleaseAndData()
                && !plan.nodesWith(Phase.VERIFY).isEmpty();
    }

    private Downtime downtime() {
        if (plan.mode() == Mode.FULL_STOP) {
            return Downtime.FULL_STOP;
        }
        boolean restartsMaster =
                plan.reconfiguration().map(Reconfiguration::strongest).equals(Optional.of(Activation.MASTER_FIRST));
        return restartsMaster ? Downtime.PLANNED : Downtime.NONE;
    }

    private Optional<DataEffect> dataEffect() {
        return DataEffect.ofRestores(s, plan)
                .or(() -> UnfinishedRestore.completedBy(s.idle(), plan)
                        .flatMap(earlier -> DataEffect.ofRestores(s, earlier)));
    }

    private List<PastFailure> repeatedFailures() {
        return s.unsuccessful().stream()
                .flatMap(PastFailure::of)
                .filter(failure -> failure.repeatedBy(plan) && !failure.mended(s, plan))
                .toList();
    }

    /** Counts the phase that has failed most often, because failures of different phases are different accidents. */
    private static int count(List<PastFailure> failures) {
        // Nodes that fail in the same rollout are one accident.
        Map<Phase, Map<String, Integer>> byPhaseAndRollout = failures.stream()
                .collect(Collectors.groupingBy(
                        failure -> failure.step().phase(),
                        Collectors.toMap(failure -> failure.rollout().id(), PastFailure::count, Math::max)));
        return byPhaseAndRollout.values().stream()
                .mapToInt(byRollout -> byRollout.values().stream().reduce(0, Integer::sum))
                .max()
                .orElse(0);
    }

    /** Whether the plan only starts the old release again, on data that it has just failed on. */
    private boolean startsRefutedRelease(HopFailure failure) {
        boolean failedHereRecently = failure.cluster().equals(s.name())
                && s.unsuccessful().stream().anyMatch(r -> r.id().equals(failure.rollout()));
        boolean changesNothing = plan.operation().keepsReleaseAndData() && !plan.returnsToLastGood();
        boolean startsItAgain = failure.hop().from().equals(plan.to())
                && plan.nodesWith(Phase.START).stream().anyMatch(failure.nodes()::containsKey);
        return failedHereRecently && changesNothing && startsItAgain;
    }
}
