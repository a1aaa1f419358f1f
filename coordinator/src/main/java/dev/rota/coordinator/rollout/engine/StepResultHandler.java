package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Retrying;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.NodeState.Working;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.Transition.Accepted;
import dev.rota.coordinator.rollout.state.Transition.Rejected;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Handles the end of a step: a result from its agent, a missed deadline, or an elapsed retry delay. */
final class StepResultHandler {
    /** Lines of a step's output that are kept as evidence of a hold. */
    static final int EVIDENCE_LINES = 40;

    /** Failures that have a hold code of their own. */
    private static final Map<StepCode, HoldCode> UNFIT_BACKUPS = Map.of(
            StepCode.BACKUP_UNREADABLE, HoldCode.BACKUP_UNREADABLE,
            StepCode.BACKUP_MISSING, HoldCode.BACKUP_MISSING,
            StepCode.BACKUP_CHANGED, HoldCode.BACKUP_CHANGED);

    /** Failures after which the node's state is unknown, so that the failure policy may neither retry nor roll back. */
    private static final Set<StepCode> NO_POLICY =
            Set.of(StepCode.STEP_CONFLICT, StepCode.COMMAND_LOST, StepCode.ABORTED);

    private StepResultHandler() {}

    static Transition reported(RolloutState s, Event.StepReported e) {
        String node = e.key().node();
        if (s.nodes().get(node) instanceof Working w
                && e.key().equals(new StepKey(s.id(), node, w.phase(), w.attempt()))) {
            return new Accepted(ended(s, node, w, e.report(), e.at()));
        }
        return UnknownSteps.find(s, e.key())
                .<Transition>map(unknown -> new Accepted(late(s, unknown, e.report(), e.at())))
                .orElseGet(() -> new Rejected(RefusalCode.LATE, "step " + e.key() + " is not in progress"));
    }

    private static RolloutState ended(RolloutState s, String node, Working w, StepReport r, Instant now) {
        StepRecord result = FailedMigrations.annotate(record(s, node, w, r, now), r.outputTail());
        RolloutState recorded = Compensations.refused(s.with(result), result, r);
        if (r.outcome() == StepReport.Outcome.DONE) {
            return done(recorded, result, w, now);
        }
        if (result.undo() && StepScheduler.undoing(s)) {
            return recorded.with(node, w.done());
        }
        Held held = hold(result, r, now);
        if (result.unknown() || r.cause().filter(NO_POLICY::contains).isPresent()) {
            return FailureHandler.hold(recorded.with(node, w.stuck()), held);
        }
        boolean retryable = r.outcome() == StepReport.Outcome.TIMED_OUT
                || r.cause().filter(StepCode::retryable).isPresent();
        return FailureHandler.failed(recorded, node, w.stuck(), held, retryable, now);
    }

    private static RolloutState done(RolloutState s, StepRecord result, Working w, Instant now) {
        String node = result.node();
        if (!result.undo() && w.phase() == Phase.VERIFY) {
            return s.with(node, w.thenGate(GatePurpose.VERIFY, now));
        }
        if (!result.undo()
                && w.phase() == Phase.BACKUP
                && result.backup().isEmpty()
                && (s.hasAhead(node, Phase.JOIN) || s.plan().runsSql(s.hop()))) {
            String sentence = "the backup of " + node + " is not verified (no digest), so "
                    + (s.hasAhead(node, Phase.JOIN) ? "the node may not rejoin the cluster" : "no SQL may run");
            Held held = new Held(HoldCode.BACKUP_UNVERIFIED, node, w.phase(), sentence, List.of(), now);
            return FailureHandler.failed(s, node, w.stuck(), held, false, now);
        }
        return withEffect(s, result, w.step()).with(node, w.done());
    }

    /** Updates the facts and compensations for the finished step at this index of its lane. */
    private static RolloutState withEffect(RolloutState state, StepRecord done, int index) {
        String node = done.node();
        RolloutState s = Compensations.done(state, node, state.lane(node).get(index));
        if (done.undo()) {
            return s;
        }
        NodeFacts facts = s.facts().after(done.phase(), node, done.backup().isPresent());
        return s.with(done.phase() == Phase.UNDRAIN ? facts.backInService(node) : facts);
    }

    /**
     * Records the result of a step whose outcome was unknown. A stuck node stays stuck, because an operator may be working on it. A retry
     * that was already requested is dropped: the dispatcher withheld it while the agent had the earlier attempt.
     */
    static RolloutState late(RolloutState s, StepRecord unknown, StepReport r, Instant now) {
        String node = unknown.node();
        NodeState at = s.node(node);
        StepRecord result = FailedMigrations.annotate(unknown.reported(r, now), r.outputTail());
        boolean current = UnknownSteps.current(s, result).isPresent();
        boolean completes = current && UnknownSteps.completes(result);
        if (current && at instanceof Stuck) {
            RolloutState t = completes ? withEffect(s.with(result), result, at.step()) : s.with(result);
            return s.status() instanceof Held h && h.node().equals(node) && !BudgetRules.spent(s)
                    ? t.with(hold(result, r, now).with(h.asked()))
                    : t;
        }
        if (!completes || (at instanceof Working w && !w.executor().equals(result.executor()))) {
            return s.with(result);
        }
        RolloutState t = s;
        if (at instanceof Working w) {
            String why = "not run, because attempt " + result.attempt() + " had finished";
            t = s.with(record(
                    s,
                    node,
                    w,
                    new StepReport(StepReport.Outcome.REFUSED, "", why, "", "", 0, 0, 0, new TreeMap<>()),
                    now));
        }
        return withEffect(t.with(result), result, at.step()).with(node, new NodeState.Ready(at.step() + 1));
    }

    /** Stops waiting for the steps in progress, and records their outcomes as unknown. */
    static RolloutState abandon(RolloutState state, String why, Instant now) {
        RolloutState s = state;
        for (Map.Entry<String, NodeState> e : state.nodes().entrySet()) {
            if (e.getValue() instanceof Working w) {
                s = s.with(record(s, e.getKey(), w, UnknownSteps.report("", why), now))
                        .with(e.getKey(), w.stuck());
            }
        }
        return s;
    }

    /** The hold for a step that failed, has no result, or finished too late. */
    private static Held hold(StepRecord step, StepReport r, Instant now) {
        if (step.unknown()) {
            return new Held(
                    r.code(), step.node(), step.phase(), r.message(), List.of(), now, Optional.empty(), List.of());
        }
        if (r.outcome() == StepReport.Outcome.DONE) {
            String sentence = "the " + step.phase().label() + " step of " + step.node()
                    + " has finished, but its result arrived only after the rollout was held";
            return new Held(HoldCode.AGENT_SILENT, step.node(), step.phase(), sentence, List.of(), now);
        }
        String sentence = FailureText.step(step.node(), step.executor(), step.phase(), step.undo(), step.back(), r);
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
        return new Held(holdCode(r), step.node(), step.phase(), sentence, evidence, now);
    }

    private static StepRecord record(RolloutState s, String node, Working w, StepReport r, Instant now) {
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
                PendingEffects.undoes(s, node, w.step()));
    }

    static RolloutState overdue(RolloutState state, Instant now) {
        RolloutState s = state;
        for (Map.Entry<String, NodeState> e : state.nodes().entrySet()) {
            if (e.getValue() instanceof Working w && now.isAfter(w.deadline())) {
                String node = e.getKey();
                String sentence = "the agent of " + w.executor() + " is not responding: no result for the "
                        + w.phase().label() + " step of " + node + " since " + w.since();
                s = ended(s, node, w, UnknownSteps.report(HoldCode.AGENT_SILENT.name(), sentence), now);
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
