package dev.rota.coordinator.rollout.engine;

import com.google.common.collect.Comparators;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.cluster.LeaderDeferral;
import dev.rota.coordinator.rollout.cluster.NeighbourRules;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.CanaryWatch;
import dev.rota.coordinator.rollout.turn.CensusBaselines;
import dev.rota.coordinator.rollout.turn.CensusComparison;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TestsAfterUndo;
import dev.rota.coordinator.rollout.turn.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The gates that guard a step of a node's lane. {@link StepScheduler#gateBefore} decides which step has which. */
enum StepGate implements GateStrategy {
    TAKE_OUT("cannot be taken out") {
        @Override
        public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
            boolean held = s.status() instanceof Held;
            Optional<RolloutState> deferred =
                    held ? Optional.empty() : LeaderDeferral.of(s, e.node(), e.view(), e.at());
            if (deferred.isPresent()) {
                return deferred.get();
            }
            List<GateProblem> own = problems(s, g, e);
            boolean tested =
                    own.isEmpty() && s.plan().monitoringPolicy().runsSmokeTests() && runsSmokeTests(s, e.node(), g);
            RolloutState counted = tested ? CensusBaselines.atTakeOut(s, e.node(), e.view()) : s;
            Optional<SmokeEvaluation> smoke =
                    tested ? Optional.of(SmokeEvaluation.beforeTurn(counted, e.node(), e.view())) : Optional.empty();
            List<GateProblem> problems = smoke.map(SmokeEvaluation::problems).orElse(own);
            if (held
                    || CalendarGate.takeOutObstacle(s, e.node(), g.step(), e.at())
                            .isPresent()) {
                return s.with(e.node(), problems.isEmpty() ? g.passing(e.at()) : g.failing(e.at(), problems));
            }
            if (tested && problems.isEmpty() && CensusBaselines.unconfirmed(counted, e.node(), g, e.at())) {
                return counted.with(e.node(), g.passing(e.at()));
            }
            RolloutState next = judged(counted, g, e, problems, smoke);
            // A gate that only waits would write a baseline to the journal with every observation.
            boolean waits = next.history().size() == s.history().size() && !CensusBaselines.uneven(counted, e.node());
            return waits ? next.withCensus(s.census()) : next;
        }

        @Override
        void check(HealthGate health) {
            health.takeOut();
        }

        @Override
        RolloutState passed(RolloutState s, Gating g, Plan.PlannedStep step, Event.GateObserved e) {
            boolean serves = s.plan().operation().keepsNodesInService();
            RolloutState out = serves ? s : s.with(s.facts().takenOut(e.node()));
            return g.phase() == Phase.LEAVE
                    ? out.with(e.node(), g.thenGate(GatePurpose.LEAVE, e.at()))
                    : super.passed(out, g, step, e);
        }

        @Override
        public Duration stable(RolloutState s, String node, Gating gate) {
            return s.plan().monitoringPolicy().betweenStable();
        }

        @Override
        public Duration longestFailure(Plan plan) {
            Duration usual = super.longestFailure(plan);
            Duration limit = plan.monitoringPolicy().blockers().isEmpty()
                    ? usual
                    : Comparators.max(usual, plan.monitoringPolicy().blockedLimit());
            return asksProduct(plan) ? Comparators.max(limit, plan.gate().retry()) : limit;
        }

        /** Failures from blockers or {@code ok_to_stop} alone may last longer than problems of the cluster itself. */
        @Override
        boolean failsTooLong(
                Plan plan, Gating failing, List<GateProblem> problems, Event.GateObserved e, Instant since) {
            if (problems.get(0).code() == HoldCode.CONFIGURATION_CHANGED) {
                return !e.at().isBefore(since.plus(CONFIRMED));
            }
            boolean objected = Optional.ofNullable(e.view().get(e.node()))
                    .flatMap(NodeObservation::stopObjection)
                    .filter(objection -> !objection.isEmpty())
                    .isPresent();
            if (plan.monitoringPolicy().blockers().isEmpty() && !asksProduct(plan) && !objected) {
                return super.failsTooLong(plan, failing, problems, e, since);
            }
            boolean sick = failing.trace()
                    .sickSince()
                    .map(t -> t.isBefore(since) ? since : t)
                    .filter(t -> Duration.between(t, e.at()).compareTo(Engine.PERMIT_RETRY) >= 0)
                    .isPresent();
            boolean objects = problems.stream().anyMatch(p -> p.code() == HoldCode.NOT_OK_TO_STOP);
            Duration limit = objects || plan.monitoringPolicy().blockers().isEmpty()
                    ? Comparators.max(Engine.PERMIT_RETRY, plan.gate().retry())
                    : plan.monitoringPolicy().blockedLimit();
            return sick || Duration.between(since, e.at()).compareTo(limit) >= 0;
        }

        @Override
        public boolean comparesReplicas() {
            return true;
        }

        @Override
        public boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
            return SmokeEvaluation.dueBeforeTurn(s, node, gate);
        }
    },

    LEAVE("cannot leave the cluster") {
        @Override
        void check(HealthGate health) {
            health.leave();
        }

        @Override
        RolloutState passed(RolloutState s, Gating g, Plan.PlannedStep step, Event.GateObserved e) {
            boolean out = s.facts().outOfService().contains(e.node());
            return super.passed(out ? s : s.with(s.facts().takenOut(e.node())), g, step, e);
        }

        @Override
        public boolean comparesReplicas() {
            return true;
        }
    },

    JOIN("cannot join the cluster") {
        /** A join replaces the node's data, and a peer that has lost its own is still healthy. */
        @Override
        public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
            List<GateProblem> own = problems(s, g, e);
            boolean tested =
                    own.isEmpty() && s.plan().monitoringPolicy().runsSmokeTests() && runsSmokeTests(s, e.node(), g);
            Optional<SmokeEvaluation> peers =
                    tested ? Optional.of(SmokeEvaluation.ofPeers(s, e.node(), e.view())) : Optional.empty();
            return judged(s, g, e, peers.map(SmokeEvaluation::problems).orElse(own), peers);
        }

        @Override
        void check(HealthGate health) {
            health.join();
        }

        @Override
        public boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
            return SmokeEvaluation.dueBeforeJoin(s, node);
        }
    },

    STOP("cannot be stopped") {
        @Override
        void check(HealthGate health) {
            health.stop();
        }

        @Override
        String failure(Phase phase) {
            return phase == Phase.RESTORE ? "cannot be restored" : super.failure(phase);
        }
    },

    FINALIZE("cannot finalize the upgrade") {
        @Override
        void check(HealthGate health) {
            health.finalization();
        }

        @Override
        RolloutState passed(RolloutState s, Gating g, Plan.PlannedStep step, Event.GateObserved e) {
            return super.passed(
                    Optional.ofNullable(e.view().get(e.node()))
                            .map(own -> CensusBaselines.atFinalize(s, own))
                            .orElse(s),
                    g,
                    step,
                    e);
        }

        @Override
        public boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
            return true;
        }
    },

    VERIFY("failed its health check") {
        /** In a full stop, clients and the other nodes must not get the data of a node before it is tested and its census compared. */
        @Override
        public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
            List<GateProblem> own = problems(s, g, e);
            if (!own.isEmpty()) {
                return judged(s, g, e, own, Optional.empty());
            }
            if (TestsAfterUndo.due(s, e.node())) {
                RolloutState next = judged(s, g, e, own, Optional.empty());
                StepRecord record = next.history().get(s.history().size());
                return next.withStep(record, TestsAfterUndo.added(s, record, e.view()));
            }
            if (s.plan().monitoringPolicy().runsSmokeTests() && runsSmokeTests(s, e.node(), g)) {
                SmokeEvaluation smoke = SmokeEvaluation.ofReturning(s, e.node(), e.view());
                if (!smoke.problems().isEmpty()) {
                    return judged(s, g, e, smoke.problems(), Optional.of(smoke));
                }
            }
            if (!CensusComparison.returnsFirst(s, e.node())) {
                return judged(s, g, e, own, Optional.empty());
            }

            CensusComparison census = CensusComparison.ofFirst(s, e.view(), e.node());
            RolloutState next = judged(s, g, e, census.problems(), Optional.empty());
            if (next.history().size() == s.history().size()) {
                return next;
            }
            StepRecord record = next.history().get(s.history().size());
            SortedMap<String, String> facts = census.facts();
            facts.putAll(record.facts());
            return next.withStep(record, record.withFacts(facts));
        }

        @Override
        void check(HealthGate health) {
            health.verify();
        }

        @Override
        RolloutState passed(RolloutState s, Gating g, Plan.PlannedStep step, Event.GateObserved e) {
            String node = e.node();
            boolean back = PendingEffects.rollsBack(s, node, g.step());
            NodeFacts facts =
                    back ? s.facts().rollbackVerified(node) : s.facts().verified(node);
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
                    && (t.mixedSince().isPresent()
                            || !t.hop().from().equals(t.hop().to()));
            boolean mixed = there > 0 && (there < t.plan().members().size() || absentBehind);
            Optional<Instant> begins = t.hop().mode() == Mode.SOFT ? Optional.of(e.at()) : Optional.empty();
            return t.withMixedSince(mixed ? t.mixedSince().or(() -> begins) : Optional.empty());
        }

        /** The node's own turn has failed, so the failure policy applies. */
        @Override
        RolloutState failed(RolloutState s, Gating g, Held held, Event.GateObserved e) {
            if (held.is(HoldCode.CENSUS_DIFFERS) || (held.is(HoldCode.SMOKE_FAILED) && NeighbourRules.untested(s, e))) {
                return super.failed(s, g, held, e);
            }
            Held quoted = switch (s.healthCheck(e.node(), g.step())) {
                case WATCH ->
                    FailureHandler.with(held, e.node() + " was back in service, so clients may have written to it");
                case TESTED ->
                    held.is(HoldCode.SMOKE_FAILED)
                            ? FailureHandler.with(
                                    held, e.node() + " is still drained; if the test needs a node in service, skip it")
                            : held;
                case STABLE, ONCE -> held;
            };
            if (held.is(HoldCode.SMOKE_FAILED)
                    && Optional.ofNullable(e.view().get(e.node()))
                            .flatMap(NodeObservation::smoke)
                            .isPresent()
                    && !SmokeEvaluation.ofReturning(s, e.node(), e.view()).failed()) {
                // A test without a result is no reason for a rollback.
                return super.failed(s, g, quoted, e);
            }
            for (String line : Optional.ofNullable(e.view().get(e.node()))
                    .map(NodeObservation::log)
                    .orElse(List.of())) {
                quoted = FailureHandler.with(quoted, "log: " + line);
            }
            return FailureHandler.failed(s, e.node(), g.stuck(), quoted, false, e.at());
        }

        @Override
        boolean failsTooLong(
                Plan plan, Gating failing, List<GateProblem> problems, Event.GateObserved e, Instant since) {
            boolean failsOwnTest = problems.get(0).code() == HoldCode.SMOKE_FAILED
                    && problems.get(0).node().equals(e.node());
            if (failsOwnTest) {
                return !e.at().isBefore(failing.lastChange().plus(TurnGate.SMOKE.longestFailure(plan)))
                        || super.failsTooLong(plan, failing, problems, e, since);
            }
            return (HealthGate.exited(e)
                            && !e.at().isBefore(failing.lastChange().plus(CONFIRMED)))
                    || (problems.get(0).code() == HoldCode.CENSUS_DIFFERS
                            && !e.at().isBefore(failing.lastChange().plus(Engine.PERMIT_RETRY)))
                    || super.failsTooLong(plan, failing, problems, e, since);
        }

        @Override
        public Instant notBefore(RolloutState s, String node, Gating gate) {
            return gate.since()
                    .plus(s.healthCheck(node, gate.step()).initial(s.plan().gate()));
        }

        @Override
        public Duration stable(RolloutState s, String node, Gating gate) {
            return CanaryWatch.ofHealthGate(s, node, gate.step());
        }

        /** A watch begins with the tests, and repeats them after any failure. */
        @Override
        public boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
            return switch (s.healthCheck(node, gate.step())) {
                case STABLE, ONCE -> TestsAfterUndo.due(s, node);
                case TESTED -> true;
                case WATCH ->
                    gate.passingSince().isEmpty() && !s.plan().operation().recovers();
            };
        }

        @Override
        public Duration longestFailure(Plan plan) {
            return plan.gate().retry();
        }
    };

    /** Tolerates a process or a file that is being replaced. */
    private static final Duration CONFIRMED = Duration.ofSeconds(3);

    private static final Set<HoldCode> SURVEYED = Set.of(
            HoldCode.NODE_UNHEALTHY,
            HoldCode.MEMBERS_DISAGREE,
            HoldCode.VERSION_WRONG,
            HoldCode.NO_SLOT,
            HoldCode.NO_PEER,
            HoldCode.CONFIGURATION_CHANGED,
            HoldCode.QUORUM);

    private final String failure;

    StepGate(String failure) {
        this.failure = failure;
    }

    /** Runs this gate's checks of the product. */
    abstract void check(HealthGate health);

    @Override
    public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
        return judged(s, g, e, problems(s, g, e), Optional.empty());
    }

    @Override
    public List<GateProblem> forecast(
            RolloutState s, String node, Gating g, SortedMap<String, NodeObservation> survey) {
        var observed =
                new Event.GateObserved(node, g.purpose(), g.attempt(), survey, ExternalCheckResults.none(), g.since());
        return s.plan().neighboursOf(node).isEmpty()
                ? problems(s, g, observed).stream()
                        .filter(p -> SURVEYED.contains(p.code()))
                        .toList()
                : List.of();
    }

    /** Begins the guarded step. */
    RolloutState passed(RolloutState s, Gating g, Plan.PlannedStep step, Event.GateObserved e) {
        return NodeRollbackSteps.skipsDrain(s, e.node(), step, e.view())
                ? s.with(e.node(), g.done())
                : StepScheduler.work(s, e.node(), g.step(), step, e.at());
    }

    /** Handles a gate that has failed for too long. */
    RolloutState failed(RolloutState s, Gating g, Held held, Event.GateObserved e) {
        return FailureHandler.hold(s.with(e.node(), g.stuck()), held);
    }

    /** Whether a gate that has been failing {@code since} has exceeded its time limit. */
    boolean failsTooLong(Plan plan, Gating failing, List<GateProblem> problems, Event.GateObserved e, Instant since) {
        return Duration.between(since, e.at()).compareTo(longestFailure(plan)) >= 0;
    }

    /** What the node cannot do, for the sentence of a hold. */
    String failure(Phase phase) {
        return failure;
    }

    final List<GateProblem> problems(RolloutState s, Gating g, Event.GateObserved e) {
        return s.plan().operation().operatesProduct()
                ? HealthGate.problems(s, g, e, this::check)
                : SelfUpgradeRules.problems(s.plan(), e.node(), g.purpose(), e.view());
    }

    /** Applies the time limits. {@code smoke} is present if the problems are those of smoke tests. */
    final RolloutState judged(
            RolloutState s,
            Gating g,
            Event.GateObserved e,
            List<GateProblem> problems,
            Optional<SmokeEvaluation> smoke) {
        if (problems.isEmpty()) {
            Gating passing = g.passing(e.at());
            if (Duration.between(passing.passingSince().orElse(e.at()), e.at()).compareTo(stable(s, e.node(), g)) < 0) {
                return s.with(e.node(), passing);
            }
            RolloutState recorded = s.with(gateRecord(s, e.node(), passing, e.view(), StepReport.Outcome.DONE, e.at())
                    .withConfiguration(e.view()));
            return passed(
                    recorded,
                    passing,
                    PendingEffects.step(s, e.node(), g.step()).orElseThrow(),
                    e);
        }
        Gating failing = g.failing(e.at(), problems);
        RolloutState t = s.with(e.node(), failing);
        Instant since = Collections.max(List.of(failing.failingSince(), notBefore(s, e.node(), g)));
        boolean over = failsTooLong(s.plan(), failing, problems, e, since)
                || (failing.trace().flaps() && !e.at().isBefore(limit(s, e.node(), g)));
        if (!over && !Waits.endsGate(s, since, e.at())) {
            return t;
        }
        StepRecord record = gateRecord(t, e.node(), failing, Map.of(), StepReport.Outcome.FAILED, e.at())
                .withConfiguration(e.view());
        if (!over) {
            Held ended = FailureHandler.with(hold(t, e.node(), failing, problems, e.at()), Waits.ENDED);
            return FailureHandler.hold(t.with(record).with(e.node(), failing.stuck()), ended);
        }
        if (smoke.isPresent()) {
            // No turn is known to have caused the failure, so the failure policy does not apply.
            for (Map.Entry<String, String> fact : smoke.get().facts().entrySet()) {
                record = record.withFact(fact.getKey(), fact.getValue());
            }
            return failed(t.with(record), failing, smoke.get().hold(e.node(), failing, e.at()), e);
        }
        return failed(t.with(record), failing, hold(t, e.node(), failing, problems, e.at()), e);
    }

    private Held hold(RolloutState s, String node, Gating g, List<GateProblem> problems, Instant now) {
        GateProblem first = problems.get(0);
        boolean rollback = PendingEffects.rollsBack(s, node, g.step());
        String sentence = (first.code() == HoldCode.CENSUS_DIFFERS
                        ? (s.plan().members().size() > 1
                                        ? "before the other nodes start: "
                                        : "before it returns to service: ")
                                + first.sentence()
                        : FailureText.gate(node, this, g.phase(), rollback, first.sentence()))
                + (g.trace().flaps()
                        ? "; the gate switched between passing and failing "
                                + g.trace().flips() + " times"
                        : "");
        List<String> faulty = problems.stream()
                .map(GateProblem::node)
                .filter(n -> !n.isEmpty())
                .distinct()
                .toList();
        return new Held(first.code().name(), node, g.phase(), sentence, g.evidence(), now, Optional.empty(), faulty);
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
                PendingEffects.rollsBack(s, node, g.step()),
                false);
    }

    private static boolean asksProduct(Plan plan) {
        return plan.safeguards().okToStop()
                || plan.safeguards().neighbours().stream()
                        .anyMatch(n -> n.group().checks().okToStop());
    }
}
