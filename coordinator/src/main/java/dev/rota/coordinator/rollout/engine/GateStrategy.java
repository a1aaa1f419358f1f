package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The behaviour of one kind of gate: what it observes and when, how long it may take, and what an observation leads to. */
public sealed interface GateStrategy permits StepGate, TurnGate {
    static GateStrategy of(GatePurpose purpose) {
        return switch (purpose) {
            case TAKE_OUT -> StepGate.TAKE_OUT;
            case LEAVE -> StepGate.LEAVE;
            case JOIN -> StepGate.JOIN;
            case VERIFY -> StepGate.VERIFY;
            case STOP -> StepGate.STOP;
            case FINALIZE -> StepGate.FINALIZE;
            case SMOKE -> TurnGate.SMOKE;
            case METRICS -> TurnGate.METRICS;
        };
    }

    /** The state after an observation that is not {@linkplain #notBefore early}: the gate passes, keeps waiting, or has failed for too long. */
    RolloutState observed(RolloutState s, Gating gate, Event.GateObserved e);

    /** The problems that a survey would cause at this gate. Checks that need other input are left out. */
    default List<GateProblem> forecast(
            RolloutState s, String node, Gating gate, SortedMap<String, NodeObservation> survey) {
        return List.of();
    }

    /** The same for the gate before the first turn of a soft plan. */
    static List<GateProblem> forecast(Plan plan, SortedMap<String, NodeObservation> survey) {
        if (plan.rejoins()) {
            // A node that is no member has no such gate.
            return List.of();
        }
        PlannedHop hop = plan.hops().get(0);
        return plan.first(hop, Phase.STOP).stream()
                .filter(batch -> hop.mode() == Mode.SOFT)
                .boxed()
                .flatMap(batch -> {
                    RolloutState s = RolloutState.start(
                                    "",
                                    plan,
                                    "",
                                    plan.createdAt(),
                                    plan.monitoringPolicy().known())
                            .withBatch(batch);
                    Gating gate = new NodeState.Ready(0).gate(Phase.DRAIN, GatePurpose.TAKE_OUT, 1, plan.createdAt());
                    return StepGate.TAKE_OUT
                            .forecast(
                                    s, plan.batches().get(batch).lanes().get(0).node(), gate, survey)
                            .stream();
                })
                .toList();
    }

    /** When observations begin to count. */
    default Instant notBefore(RolloutState s, String node, Gating gate) {
        return gate.since();
    }

    /** How long the gate must pass continuously. */
    default Duration stable(RolloutState s, String node, Gating gate) {
        return Duration.ZERO;
    }

    /** The longest that the gate may fail continuously, for any reason. */
    default Duration longestFailure(Plan plan) {
        return plan.operation().operatesProduct()
                ? Engine.PERMIT_RETRY
                : plan.gate().retry();
    }

    /** The overall limit, which no success resets. From then on, any failure ends a gate that flaps. */
    default Instant limit(RolloutState s, String node, Gating gate) {
        return notBefore(s, node, gate).plus(longestFailure(s.plan())).plus(stable(s, node, gate));
    }

    /** Whether the observations must include the replicas, if the plan compares them. */
    default boolean comparesReplicas() {
        return false;
    }

    /** Whether the observations must include the smoke tests, if the plan has any. */
    default boolean runsSmokeTests(RolloutState s, String node, Gating gate) {
        return false;
    }

    /** What the gate waits for while it has no problem to report; empty if it waits only to pass. */
    default Optional<Progress> progress(RolloutState s, Gating gate) {
        return Optional.empty();
    }

    /** What a gate is doing, and the conditions that it will check. */
    record Progress(String text, List<String> conditions) {}
}
