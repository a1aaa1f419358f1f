package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GateTrace;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.turn.CanaryWatch;
import dev.rota.coordinator.rollout.turn.CensusBaselines;
import dev.rota.coordinator.rollout.turn.MetricCheck;
import dev.rota.coordinator.rollout.turn.MetricEvaluation;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The gates that evaluate a finished turn. {@link TurnGates} decides when they are due. */
enum TurnGate implements GateStrategy {
    SMOKE {
        /** The failure policy does not apply to a recovery, because it would return nodes to the state they are being recovered from. */
        @Override
        public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
            boolean watched = !stable(s, e.node(), g).isZero();
            List<GateProblem> health = watched ? StepGate.VERIFY.problems(s, g, e) : List.of();
            SmokeEvaluation result = new SmokeEvaluation(s, e.view()).withHealth(health);
            if (result.problems().isEmpty()) {
                if (watched && e.at().isBefore(watchedUntil(s, e.node(), g))) {
                    return s.with(e.node(), g.passing(e.at()));
                }
                return CensusBaselines.afterTurn(result.recorded(e.node(), g.passing(e.at()), e.at()), e.view())
                        .with(e.node(), new NodeState.Waiting());
            }
            Gating failing = g.failing(e.at(), result.problems());
            boolean confirmed = s.plan().operation().keepsNodesInService()
                    && !s.plan().operation().recovers()
                    && result.failedTests(e.node()).stream().anyMatch(test -> confirmed(test, failing.trace(), e.at()));
            if (!confirmed
                    && e.at().isBefore(failing.trace().sickSince().orElseThrow().plus(longestFailure(s.plan())))) {
                return s.with(e.node(), failing);
            }
            RolloutState recorded = result.recorded(e.node(), failing, e.at());
            Held held = result.hold(e.node(), failing, e.at());
            boolean unhealthy = health.stream().anyMatch(problem -> problem.code() != HoldCode.AGENT_SILENT);
            return (result.failed() || unhealthy) && !s.plan().operation().recovers()
                    ? FailureHandler.failed(recorded, e.node(), g.stuck(), held, false, e.at())
                    : FailureHandler.hold(recorded.with(e.node(), g.stuck()), held);
        }

        /** A node that was not restarted has nothing to warm up, and its users suffer while the gate waits. */
        private static boolean confirmed(GateProblem test, GateTrace trace, Instant now) {
            return trace.since(test)
                            .filter(since -> !now.isBefore(since.plus(CONFIRMED)))
                            .isPresent()
                    || trace.appearances(test) >= RELAPSES;
        }

        @Override
        public Duration stable(RolloutState s, String node, Gating gate) {
            return CanaryWatch.ofSmokeGate(s, node);
        }

        /** A brief failure does not begin the watch again. */
        private Instant watchedUntil(RolloutState s, String node, Gating gate) {
            return gate.since().plus(stable(s, node, gate));
        }

        @Override
        public Optional<Progress> progress(RolloutState s, Gating gate) {
            return TurnGates.pending(s)
                    .filter(node -> !stable(s, node, gate).isZero())
                    .map(node -> new Progress(
                            "watching the canary until "
                                    + Instant.ofEpochSecond(
                                            watchedUntil(s, node, gate).getEpochSecond()),
                            List.of(node + " must stay healthy for " + Text.duration(stable(s, node, gate))
                                    + " (--stable), while the smoke tests repeat")));
        }

        @Override
        public Duration longestFailure(Plan plan) {
            return Collections.min(List.of(plan.gate().retry(), Engine.PERMIT_RETRY));
        }

        @Override
        public boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
            return true;
        }
    },

    METRICS {
        /** A breach is final. Missing data is queried again for as long as other gates may fail, and then uses the plan's retries. */
        @Override
        public RolloutState observed(RolloutState s, Gating g, Event.GateObserved e) {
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

        @Override
        public Instant notBefore(RolloutState s, String node, Gating gate) {
            return observedUntil(s, gate);
        }

        private static Instant observedUntil(RolloutState s, Gating gate) {
            return gate.since().plus(TurnGates.checkpoint(s).observation());
        }

        @Override
        public Optional<Progress> progress(RolloutState s, Gating gate) {
            return Optional.of(new Progress(
                    "observing " + String.join(", ", TurnGates.checkpoint(s).names()) + " until "
                            + Instant.ofEpochSecond(observedUntil(s, gate).getEpochSecond()),
                    MetricCheck.of(s).stream()
                            .flatMap(c -> Stream.of(
                                    c.gate().name() + " must be " + c.gate().limits(),
                                    "query: " + c.query().text()))
                            .toList()));
        }
    };

    /** How long a test must fail on a node that has reloaded. One probe is never enough. */
    private static final Duration CONFIRMED = Duration.ofSeconds(5);

    /** How often it may begin to fail instead, as when a share of the logins is refused. */
    private static final int RELAPSES = 3;
}
