package dev.rota.coordinator.runtime.advice.check;

import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.explain.FailedRollback;
import dev.rota.coordinator.explain.HoldRemedy;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.engine.WindowCloseRules;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Works out what the retry of a held step needs first, and what speaks against it. */
record RetryAssessment(Situation s, RolloutState r, RolloutStatus.Held hold) {
    static Remedy applyTo(Remedy draft, Situation s, RolloutState r) {
        return r.status() instanceof RolloutStatus.Held hold ? new RetryAssessment(s, r, hold).assess(draft) : draft;
    }

    /** What the operator must do for a gate to pass. */
    static String task(GateProblem problem) {
        boolean nodeIsDown =
                problem.code() == HoldCode.NODE_UNHEALTHY && !problem.node().isEmpty();
        return nodeIsDown
                ? "bring " + problem.node() + " back into service"
                : "fix what fails its gate (" + problem.sentence() + ")";
    }

    private Remedy assess(Remedy draft) {
        Remedy remedy = withPrecondition(draft.withFailures(failures()));
        Optional<String> refutation = hazard();
        if (refutation.isEmpty() && remedy.failedRepeatedly()) {
            refutation = FailedRollback.advice(r, hold.node());
        }
        if (refutation.isPresent()) {
            remedy = remedy.refutedBy(refutation.get());
        }
        return OutsideChanges.outdatedPlan(r) ? remedy.despite(Drawback.OBSTRUCTED) : remedy;
    }

    private int failures() {
        return PastFailure.of(r)
                .filter(failure -> failure.step().node().equals(hold.node())
                        && failure.step().phase() == hold.phase())
                .mapToInt(PastFailure::count)
                .min()
                .orElse(0);
    }

    private Remedy withPrecondition(Remedy remedy) {
        String fixCause = HoldRemedy.of(r, hold).first();
        Optional<GateProblem> failing = problemOfHeldGate();
        if (failing.isPresent()) {
            return remedy.blockedBy(
                    failing.get().code().name(), hold.is(failing.get().code()) ? fixCause : task(failing.get()));
        }
        boolean faultyNodesRecovered =
                hold.faulty().stream().filter(r.nodes()::containsKey).allMatch(s::healthy);
        if (hold.is(HoldCode.NODE_UNHEALTHY) && !faultyNodesRecovered) {
            return remedy.blockedBy(hold.code(), fixCause);
        }
        // An agent that is still silent blocks the remedy already, and one that is back needs nothing more.
        boolean needsNothing = hold.is(HoldCode.AGENT_SILENT) && !remedy.failedRepeatedly();
        return needsNothing ? remedy : remedy.assuming(hold.code(), fixCause);
    }

    private Optional<GateProblem> problemOfHeldGate() {
        List<GateProblem> problems = new ArrayList<>();
        WindowCloseRules.stuck(r)
                .forEach((node, stuck) -> stuck.gate().ifPresent(purpose -> {
                    NodeState.Gating gate = stuck.retry().gate(stuck.phase(), purpose, stuck.attempt(), s.now());
                    problems.addAll(GateStrategy.of(purpose)
                            .forecast(r, node, gate, s.survey().nodes()));
                }));
        return problems.stream().findFirst();
    }

    /** An incompatibility that this rollout has revealed, and that a retry would meet again. */
    private Optional<String> hazard() {
        return s.hazards()
                .failures(r.plan(), r.hop())
                .filter(failure -> failure.rollout().equals(r.id()))
                .filter(this::persists)
                .map(HopFailure::sentence)
                .findFirst();
    }

    private boolean persists(HopFailure failure) {
        boolean nodesRecovered = failure.nodes().keySet().stream().allMatch(s::works);
        boolean mixIsEnding =
                failure.kind() == HopFailure.Kind.MIXED && !r.rollbacks().isEmpty();
        boolean waived =
                failure.kind() == HopFailure.Kind.DATA && !failure.waivedFor().isEmpty();
        return !nodesRecovered && !mixIsEnding && !waived;
    }
}
