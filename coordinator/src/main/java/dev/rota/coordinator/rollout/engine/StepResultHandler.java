package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.Phase;
import dev.rota.contract.RefusalCode;
import dev.rota.contract.StepCode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Retrying;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.Transition.Accepted;
import dev.rota.coordinator.rollout.state.Transition.Rejected;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles the end of a step: a result from its agent, a missed deadline, or an elapsed retry delay. */
final class StepResultHandler {
    /** Lines of a step's output that are kept as evidence of a hold. */
    static final int EVIDENCE_LINES = 40;

    /** Failures that have a hold code of their own. */
    private static final Map<StepCode, HoldCode> UNFIT_BACKUPS = Map.of(
            StepCode.BACKUP_UNREADABLE, HoldCode.BACKUP_UNREADABLE,
            StepCode.BACKUP_MISSING, HoldCode.BACKUP_MISSING,
            StepCode.BACKUP_CHANGED, HoldCode.BACKUP_CHANGED);

    private StepResultHandler() {}

    static Transition reported(RolloutState s, Event.StepReported e) {
        String node = e.key().node();
        NodeState now = s.nodes().getOrDefault(node, new NodeState.Waiting());
        if (!(now instanceof Working w)
                || !e.key().rolloutId().equals(s.id())
                || w.phase() != e.key().phase()
                || w.attempt() != e.key().attempt()) {
            return new Rejected(RefusalCode.LATE, "step " + e.key() + " is not in progress");
        }
        StepReport r = e.report();
        Plan.PlannedStep step = PendingEffects.step(s, node, w.step()).orElseThrow();
        RolloutState recorded =
                s.with(FailedMigrations.annotate(record(s, node, w, r, step.undo(), e.at()), r.outputTail()));
        if (step.undo() && r.outcome() != StepReport.Outcome.DONE && StepScheduler.undoing(s)) {
            return new Accepted(recorded.with(node, w.done()));
        }
        return new Accepted(
                r.outcome() == StepReport.Outcome.DONE
                        ? done(Compensations.done(recorded, node, step), node, w, r, e.at(), step.undo())
                        : failed(recorded, node, w, r, step.undo(), e.at()));
    }

    private static RolloutState done(RolloutState s, String node, Working w, StepReport r, Instant now, boolean undo) {
        if (undo) {
            return s.with(node, w.done());
        }
        if (w.phase() == Phase.VERIFY) {
            return s.with(node, w.thenGate(GatePurpose.VERIFY, now));
        }
        boolean backup = r.backup().isPresent();
        if (w.phase() == Phase.BACKUP
                && !backup
                && (s.hasAhead(node, Phase.JOIN) || s.plan().runsSql(s.hop()))) {
            String sentence = "the backup of " + node + " is not verified (no digest), so "
                    + (s.hasAhead(node, Phase.JOIN) ? "the node may not rejoin the cluster" : "no SQL may run");
            Held held = new Held(HoldCode.BACKUP_UNVERIFIED, node, w.phase(), sentence, List.of(), now);
            return FailureHandler.failed(s, node, w.stuck(), held, false, now);
        }
        NodeFacts facts = s.facts().after(w.phase(), node, backup);
        return s.with(w.phase() == Phase.UNDRAIN ? facts.backInService(node) : facts)
                .with(node, w.done());
    }

    private static RolloutState failed(
            RolloutState s, String node, Working w, StepReport r, boolean undo, Instant now) {
        boolean rollback = PendingEffects.rollsBack(s, node, w.step());
        String sentence = FailureText.step(node, w.executor(), w.phase(), undo, rollback, r);
        List<String> evidence = new ArrayList<>();
        if (!r.failedAction().isEmpty()) {
            evidence.add("action: " + r.failedAction());
        }
        if (!r.code().isEmpty()) {
            evidence.add("code: " + r.code());
        }
        List<String> lines = r.outputTail().lines().filter(l -> !l.isBlank()).toList();
        lines.subList(Math.max(0, lines.size() - EVIDENCE_LINES), lines.size())
                .forEach(l -> evidence.add("output: " + l));
        Held held = new Held(holdCode(r), node, w.phase(), sentence, evidence, now);
        if (r.cause().equals(Optional.of(StepCode.STEP_CONFLICT))) {
            // The agent knows a later history, so neither a retry nor a rollback may be decided from this state.
            return FailureHandler.hold(s.with(node, w.stuck()), held);
        }
        boolean retryable = r.outcome() == StepReport.Outcome.TIMED_OUT
                || r.cause().filter(StepCode::retryable).isPresent();
        return FailureHandler.failed(s, node, w.stuck(), held, retryable, now);
    }

    private static StepRecord record(RolloutState s, String node, Working w, StepReport r, boolean undo, Instant now) {
        return new StepRecord(
                s.batch(),
                node,
                w.phase(),
                Optional.empty(),
                w.attempt(),
                w.executor(),
                r.outcome(),
                w.since(),
                now,
                r.commandMs(),
                r.waitMs(),
                r.message(),
                r.facts(),
                PendingEffects.rollsBack(s, node, w.step()),
                undo);
    }

    static RolloutState overdue(RolloutState state, Instant now) {
        RolloutState s = state;
        for (Map.Entry<String, NodeState> e : state.nodes().entrySet()) {
            if (e.getValue() instanceof Working w && now.isAfter(w.deadline())) {
                String node = e.getKey();
                boolean undo = PendingEffects.step(s, node, w.step())
                        .map(Plan.PlannedStep::undo)
                        .orElse(false);
                if (undo && StepScheduler.undoing(s)) {
                    s = s.with(node, w.done());
                    continue;
                }
                String sentence = "the agent of " + w.executor() + " is not responding: no result for the "
                        + w.phase().label() + " step of " + node + " since " + w.since();
                Held held = new Held(HoldCode.AGENT_SILENT, node, w.phase(), sentence, List.of(), now);
                s = FailureHandler.failed(s, node, w.stuck(), held, true, now);
            } else if (e.getValue() instanceof Retrying r && !now.isBefore(r.until())) {
                s = s.with(e.getKey(), r.again());
            }
        }
        return s;
    }

    private static HoldCode holdCode(StepReport r) {
        return switch (r.outcome()) {
            case TIMED_OUT -> HoldCode.STEP_TIMED_OUT;
            case REFUSED -> HoldCode.STEP_REFUSED;
            case FAILED -> r.cause().map(UNFIT_BACKUPS::get).orElse(HoldCode.STEP_FAILED);
            case DONE -> throw new IllegalArgumentException("the step succeeded");
        };
    }
}
