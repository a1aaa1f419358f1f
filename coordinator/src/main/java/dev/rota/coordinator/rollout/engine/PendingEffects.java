package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives the effects that a committed state requires, so restarts, leader changes and lost messages need no separate
 * recovery path.
 */
public final class PendingEffects {
    private PendingEffects() {}

    public static List<Effect> of(RolloutState state) {
        if (state.status().ended()) {
            return List.of();
        }
        List<Effect> effects = new ArrayList<>();
        state.nodes().forEach((node, s) -> {
            if (s instanceof NodeState.Working w) {
                effects.add(step(state, node, w));
            } else if (s instanceof NodeState.Gating g) {
                effects.add(look(state, node, g));
            }
        });
        return List.copyOf(effects);
    }

    /** The gates among the effects of the state. */
    public static List<Effect.ObserveGate> gates(RolloutState state) {
        List<Effect.ObserveGate> gates = new ArrayList<>();
        if (!state.status().ended()) {
            state.nodes().forEach((node, s) -> {
                if (s instanceof NodeState.Gating g) {
                    gates.add(look(state, node, g));
                }
            });
        }
        return gates;
    }

    private static Effect step(RolloutState state, String node, NodeState.Working w) {
        StepKey key = new StepKey(state.id(), node, w.phase(), w.attempt());
        Optional<Plan.PlannedStep> step = step(state, node, w.step());
        return new Effect.RunStep(
                key,
                w.executor(),
                w.peer(),
                step.map(Plan.PlannedStep::within).orElse(Duration.ZERO),
                step.filter(Plan.PlannedStep::back).isPresent(),
                step.filter(Plan.PlannedStep::undo).isPresent());
    }

    private static Effect.ObserveGate look(RolloutState state, String node, NodeState.Gating g) {
        GateStrategy gate = GateStrategy.of(g.purpose());
        return new Effect.ObserveGate(
                state.id(),
                node,
                g.purpose(),
                g.attempt(),
                gate.comparesReplicas() && state.plan().replicasCompared(),
                state.plan().monitoringPolicy().runsSmokeTests() && gate.runsSmokeTests(state, node, g),
                gate.notBefore(state, node, g));
    }

    /** The step at this index of the node's current lane. */
    static Optional<Plan.PlannedStep> step(RolloutState state, String node, int step) {
        List<Plan.PlannedStep> lane = state.lane(node);
        return step < lane.size() ? Optional.of(lane.get(step)) : Optional.empty();
    }

    /** Whether the step rolls back to the hop's source release. */
    static boolean rollsBack(RolloutState state, String node, int step) {
        return step(state, node, step).filter(Plan.PlannedStep::back).isPresent();
    }

    /** Whether the step is a compensation. */
    static boolean undoes(RolloutState state, String node, int step) {
        return step(state, node, step).filter(Plan.PlannedStep::undo).isPresent();
    }

    /** The title of the step that a node is running. */
    public static String title(RolloutState state, String node, NodeState.Working w) {
        return step(state, node, w.step())
                .map(Plan.PlannedStep::title)
                .orElse(w.phase().label());
    }

    /** Whether a peer's agent runs the step. */
    static boolean onPeer(Plan.PlannedStep step) {
        return step.on() == On.PEER;
    }
}
