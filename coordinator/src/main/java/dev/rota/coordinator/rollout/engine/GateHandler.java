package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.Phase;
import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.cluster.LeaderDeferral;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.Transition;
import dev.rota.coordinator.rollout.state.Transition.Accepted;
import dev.rota.coordinator.rollout.state.Transition.Rejected;
import dev.rota.coordinator.rollout.turn.MetricEvaluation;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Handles an observation for an open gate: the gate passes, keeps waiting, or has failed for too long. */
public final class GateHandler {
    private GateHandler() {}

    static Transition observed(RolloutState s, Event.GateObserved e) {
        NodeState now = s.nodes().getOrDefault(e.node(), new NodeState.Waiting());
        if (!(now instanceof Gating g) || g.purpose() != e.purpose() || g.attempt() != e.attempt()) {
            return new Rejected(RefusalCode.LATE, "this gate of " + e.node() + " is not open");
        }
        if (g.purpose() == GatePurpose.METRICS) {
            return new Accepted(metrics(s, g, e));
        }
        if (g.purpose() == GatePurpose.SMOKE) {
            return new Accepted(smoke(s, g, e));
        }
        boolean health = g.purpose() == GatePurpose.VERIFY;
        Instant from = health ? g.since().plus(s.plan().gate().initial()) : g.since();
        if (e.at().isBefore(from)) {
            return new Accepted(s);
        }
        Optional<RolloutState> deferred = g.purpose() == GatePurpose.TAKE_OUT && !(s.status() instanceof Held)
                ? LeaderDeferral.of(s, e.node(), e.view(), e.at())
                : Optional.empty();
        if (deferred.isPresent()) {
            return new Accepted(deferred.get());
        }
        List<GateProblem> own = s.plan().upgradesRota()
                ? SelfUpgradeRules.problems(s.plan(), e.node(), g.purpose(), e.view())
                : HealthGate.problems(s, g, e);
        Optional<SmokeEvaluation> smoke =
                own.isEmpty() && g.purpose() == GatePurpose.TAKE_OUT && SmokeEvaluation.needed(s, g)
                        ? Optional.of(SmokeEvaluation.beforeTurn(s, e.view()))
                        : Optional.empty();
        List<GateProblem> problems = smoke.map(SmokeEvaluation::problems).orElse(own);
        boolean stays = s.status() instanceof Held
                || CalendarGate.takeOutObstacle(s, e.node(), g.step(), e.at()).isPresent();
        if (stays && g.purpose() == GatePurpose.TAKE_OUT) {
            return new Accepted(s.with(e.node(), problems.isEmpty() ? g.passing(e.at()) : g.failing(e.at(), problems)));
        }
        if (problems.isEmpty()) {
            Gating passing = g.passing(e.at());
            Duration held = Duration.between(passing.passingSince().orElse(e.at()), e.at());
            Duration stable = stable(s.plan(), g.purpose());
            return new Accepted(
                    held.compareTo(stable) >= 0
                            ? passed(s, e.node(), passing, e.view(), e.at())
                            : s.with(e.node(), passing));
        }
        Gating failing = g.failing(e.at(), problems);
        RolloutState t = s.with(e.node(), failing);
        if (!failsTooLong(s.plan(), failing, problems, objects(e), from, e.at())) {
            return new Accepted(t);
        }
        return new Accepted(smoke.map(result -> smokeHeld(t, e.node(), failing, result, e.at()))
                .orElseGet(() -> gateHeld(t, e.node(), failing, problems, e.at())));
    }

    /** No turn is known to have caused the failure, so the failure policy does not apply. */
    private static RolloutState smokeHeld(RolloutState s, String node, Gating g, SmokeEvaluation result, Instant now) {
        StepRecord record = gateRecord(s, node, g, Map.of(), StepReport.Outcome.FAILED, now);
        for (Map.Entry<String, String> fact : result.facts().entrySet()) {
            record = record.withFact(fact.getKey(), fact.getValue());
        }
        return FailureHandler.hold(s.with(record).with(node, g.stuck()), result.hold(node, g, now));
    }

    /** A breach is final. Missing data is queried again for as long as other gates may fail, and then uses the plan's retries. */
    private static RolloutState metrics(RolloutState s, Gating g, Event.GateObserved e) {
        if (e.at().isBefore(TurnGates.deadline(s, g))) {
            return s;
        }
        MetricEvaluation result = new MetricEvaluation(s, e.checkResults().metrics());
        if (result.problems().isEmpty()) {
            return result.recorded(s, e.node(), g, e.at()).with(e.node(), new NodeState.Waiting());
        }
        Gating failing = g.failing(e.at(), result.problems());
        Instant limit = failing.trace().sickSince().orElseThrow().plus(Engine.PERMIT_RETRY);
        if (!result.breached() && e.at().isBefore(limit)) {
            return s.with(e.node(), failing);
        }
        return FailureHandler.failed(
                result.recorded(s, e.node(), g, e.at()),
                e.node(),
                g.stuck(),
                result.hold(e.node(), g, e.at()),
                !result.breached(),
                e.at());
    }

    /** The failure policy does not apply to a recovery, because it would return nodes to the state they are being recovered from. */
    private static RolloutState smoke(RolloutState s, Gating g, Event.GateObserved e) {
        SmokeEvaluation result = new SmokeEvaluation(s, e.view());
        if (result.problems().isEmpty()) {
            return result.recorded(e.node(), g.passing(e.at()), e.at()).with(e.node(), new NodeState.Waiting());
        }
        Gating failing = g.failing(e.at(), result.problems());
        if (e.at().isBefore(failing.trace().sickSince().orElseThrow().plus(longestFailure(s.plan(), g.purpose())))) {
            return s.with(e.node(), failing);
        }
        RolloutState recorded = result.recorded(e.node(), failing, e.at());
        Held held = result.hold(e.node(), failing, e.at());
        return result.failed() && !s.plan().operation().recovers()
                ? FailureHandler.failed(recorded, e.node(), g.stuck(), held, false, e.at())
                : FailureHandler.hold(recorded.with(e.node(), g.stuck()), held);
    }

    private static RolloutState gateHeld(
            RolloutState s, String node, Gating g, List<GateProblem> problems, Instant now) {
        GateProblem first = problems.get(0);
        boolean rollback = PendingEffects.rollsBack(s, node, g.step());
        String sentence = FailureText.gate(node, g.purpose(), g.phase(), rollback, first.sentence());
        List<String> faulty = problems.stream()
                .map(GateProblem::node)
                .filter(n -> !n.isEmpty())
                .distinct()
                .toList();
        Held held =
                new Held(first.code().name(), node, g.phase(), sentence, g.evidence(), now, Optional.empty(), faulty);
        RolloutState recorded = s.with(gateRecord(s, node, g, Map.of(), StepReport.Outcome.FAILED, now));
        return g.purpose() == GatePurpose.VERIFY
                ? FailureHandler.failed(recorded, node, g.stuck(), held, false, now)
                : FailureHandler.hold(recorded.with(node, g.stuck()), held);
    }

    private static RolloutState passed(
            RolloutState s, String node, Gating g, Map<String, NodeObservation> view, Instant now) {
        RolloutState r = s.with(gateRecord(s, node, g, view, StepReport.Outcome.DONE, now));
        Plan.PlannedStep step = PendingEffects.step(s, node, g.step()).orElseThrow();
        return switch (g.purpose()) {
            case TAKE_OUT -> {
                boolean serves = r.plan().operation().keepsNodesInService();
                RolloutState out = serves ? r : r.with(r.facts().takenOut(node));
                if (NodeRollbackSteps.skipsDrain(r, node, step, view)) {
                    yield out.with(node, g.done());
                }
                yield g.phase() == Phase.LEAVE
                        ? out.with(node, g.thenGate(GatePurpose.LEAVE, now))
                        : StepScheduler.work(out, node, g.step(), step, now);
            }
            case LEAVE -> {
                RolloutState out = r.facts().outOfService().contains(node)
                        ? r
                        : r.with(r.facts().takenOut(node));
                yield StepScheduler.work(out, node, g.step(), step, now);
            }
            case JOIN, STOP, FINALIZE ->
                NodeRollbackSteps.skipsDrain(r, node, step, view)
                        ? r.with(node, g.done())
                        : StepScheduler.work(r, node, g.step(), step, now);
            case VERIFY -> verified(r, node, g, now);
            case SMOKE, METRICS -> throw new IllegalArgumentException("a gate after a turn guards no step");
        };
    }

    private static RolloutState verified(RolloutState s, String node, Gating g, Instant now) {
        boolean back = PendingEffects.rollsBack(s, node, g.step());
        NodeFacts facts = back ? s.facts().rollbackVerified(node) : s.facts().verified(node);
        boolean undrain = s.hasAhead(node, Phase.UNDRAIN);
        RolloutState t = Compensations.verified(s, node, undrain)
                .with(undrain ? facts : facts.backInService(node))
                .with(node, g.done());
        long there = t.plan().members().stream()
                .filter(m -> t.facts().upgraded().contains(m.node())
                        || t.versionBefore(m.node()).equals(t.hop().to()))
                .count();
        // An absent node is not known to run the target.
        boolean absentBehind = !t.plan().safeguards().absent().isEmpty()
                && (t.mixedSince().isPresent() || !t.hop().from().equals(t.hop().to()));
        boolean mixed = there > 0 && (there < t.plan().members().size() || absentBehind);
        Optional<Instant> begins = t.hop().mode() == Mode.SOFT ? Optional.of(now) : Optional.empty();
        return t.withMixedSince(mixed ? t.mixedSince().or(() -> begins) : Optional.empty());
    }

    private static StepRecord gateRecord(
            RolloutState s,
            String node,
            Gating g,
            Map<String, NodeObservation> view,
            StepReport.Outcome outcome,
            Instant now) {
        long productMs = view.values().stream()
                .mapToLong(NodeObservation::productMs)
                .max()
                .orElse(0);
        return new StepRecord(
                s.batch(),
                node,
                g.phase(),
                Optional.of(g.purpose()),
                g.attempt(),
                node,
                outcome,
                g.since(),
                now,
                productMs,
                0,
                "",
                SmokeEvaluation.passingFacts(s, g, view),
                PendingEffects.rollsBack(s, node, g.step()));
    }

    /** How long a gate must pass continuously. */
    public static Duration stable(Plan plan, GatePurpose purpose) {
        return switch (purpose) {
            case VERIFY -> plan.gate().stable();
            case TAKE_OUT -> plan.oversight().betweenStable();
            case LEAVE, JOIN, STOP, FINALIZE, SMOKE, METRICS -> Duration.ZERO;
        };
    }

    /** The longest that a gate may fail continuously, for any reason. */
    public static Duration longestFailure(Plan plan, GatePurpose purpose) {
        boolean impatient = purpose == GatePurpose.SMOKE && plan.gate().retry().compareTo(Engine.PERMIT_RETRY) < 0;
        if (purpose == GatePurpose.VERIFY || impatient || plan.upgradesRota()) {
            return plan.gate().retry();
        }
        Duration blocked = plan.oversight().blockedLimit();
        boolean asked = purpose == GatePurpose.TAKE_OUT
                && !plan.oversight().blockers().isEmpty()
                && blocked.compareTo(Engine.PERMIT_RETRY) > 0;
        Duration limit = asked ? blocked : Engine.PERMIT_RETRY;
        return purpose == GatePurpose.TAKE_OUT && asksProduct(plan)
                ? longer(limit, plan.gate().retry())
                : limit;
    }

    private static boolean asksProduct(Plan plan) {
        return plan.safeguards().okToStop()
                || plan.safeguards().neighbours().stream()
                        .anyMatch(n -> n.group().checks().okToStop());
    }

    private static boolean objects(Event.GateObserved e) {
        return Optional.ofNullable(e.view().get(e.node()))
                .flatMap(NodeObservation::stopObjection)
                .filter(objection -> !objection.isEmpty())
                .isPresent();
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }

    /**
     * Whether a failing gate has exceeded its time limit. Failures from blockers or {@code ok_to_stop} alone may last longer than problems
     * of the cluster itself.
     *
     * @param from the instant from which failures count
     */
    private static boolean failsTooLong(
            Plan plan, Gating failing, List<GateProblem> problems, boolean objected, Instant from, Instant now) {
        Instant since = failing.failingSince().isBefore(from) ? from : failing.failingSince();
        if (failing.purpose() != GatePurpose.TAKE_OUT
                || (plan.oversight().blockers().isEmpty() && !asksProduct(plan) && !objected)) {
            return Duration.between(since, now).compareTo(longestFailure(plan, failing.purpose())) >= 0;
        }
        boolean sick = failing.trace()
                .sickSince()
                .map(t -> t.isBefore(since) ? since : t)
                .filter(t -> Duration.between(t, now).compareTo(Engine.PERMIT_RETRY) >= 0)
                .isPresent();
        boolean objects = problems.stream().anyMatch(p -> p.code() == HoldCode.NOT_OK_TO_STOP);
        Duration limit = objects || plan.oversight().blockers().isEmpty()
                ? longer(Engine.PERMIT_RETRY, plan.gate().retry())
                : plan.oversight().blockedLimit();
        return sick || Duration.between(since, now).compareTo(limit) >= 0;
    }
}
