package dev.rota.coordinator.rollout.engine;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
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
            SmokeEvaluation result = new SmokeEvaluation(s, e.view());
            if (result.problems().isEmpty()) {
                return CensusBaselines.afterTurn(result.recorded(e.node(), g.passing(e.at()), e.at()), e.view())
                        .with(e.node(), new NodeState.Waiting());
            }
            Gating failing = g.failing(e.at(), result.problems());
            if (e.at().isBefore(failing.trace().sickSince().orElseThrow().plus(longestFailure(s.plan())))) {
                return s.with(e.node(), failing);
            }
            RolloutState recorded = result.recorded(e.node(), failing, e.at());
            Held held = result.hold(e.node(), failing, e.at());
            return result.failed() && !s.plan().operation().recovers()
                    ? FailureHandler.failed(recorded, e.node(), g.stuck(), held, false, e.at())
                    : FailureHandler.hold(recorded.with(e.node(), g.stuck()), held);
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
    }
}
