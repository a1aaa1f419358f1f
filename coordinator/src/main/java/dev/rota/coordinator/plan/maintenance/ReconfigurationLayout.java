package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.layout.TurnOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns the layout of a restart into that of a reconfiguration, in which a node may reload instead. */
record ReconfigurationLayout(Reconfiguration change, Estimates estimates) {
    /** Only restarts run in parallel. */
    List<TurnOrder.Turn> turns(PlanInputs in, RolloutOptions options, List<Inventory.Node> nodes) {
        List<TurnOrder.Turn> turns = new ArrayList<>();
        for (TurnOrder.Turn turn :
                TurnOrder.soft(in, options, nodes, change.allUse(Activation.RESTART), false, false)) {
            String node = turn.nodes().get(0);
            if (activation(node) == Activation.MASTER_FIRST) {
                turns.add(
                        0,
                        new TurnOrder.Turn(
                                turn.nodes(),
                                turn.why(),
                                new TreeMap<>(
                                        Map.of(
                                                node,
                                                "the master goes first, because its replicas cannot take the change before it"))));
            } else {
                turns.add(turn);
            }
        }
        return turns;
    }

    List<Plan.Batch> adapted(List<Plan.Batch> ofRestart) {
        List<Plan.Batch> batches = new ArrayList<>();
        for (Plan.Batch batch : ofRestart) {
            List<Plan.Lane> lanes = batch.lanes().stream()
                    .map(lane -> new Plan.Lane(
                            lane.node(),
                            lane.steps().stream()
                                    .flatMap(step -> steps(activation(lane.node()), step))
                                    .toList()))
                    .filter(lane -> !lane.steps().isEmpty())
                    .toList();
            if (!lanes.isEmpty()) {
                batches.add(new Plan.Batch(
                        batch.title(), lanes, batch.safePoint() || change.allUse(Activation.MASTER_FIRST)));
            }
        }
        return batches;
    }

    /** A return to the last good copy has no check, which the rejected files or the broken product would fail. */
    private Stream<Plan.PlannedStep> steps(Activation activation, Plan.PlannedStep step) {
        boolean restarts = activation == Activation.RESTART;
        return switch (step.phase()) {
            case CHECK ->
                change.lastGood() || (step.undo() && activation == Activation.RELOAD)
                        ? Stream.empty()
                        : Stream.of(step.undo() ? step : step(activation, Phase.CHECK));
            case VERIFY ->
                (restarts ? Stream.of(Phase.VERIFY) : Stream.of(Phase.RELOAD, Phase.VERIFY))
                        .map(phase -> step(activation, phase));
            case ANNOUNCE -> Stream.of(step).filter(any -> !change.keepsNodesInService());
            default -> Stream.of(step).filter(any -> restarts);
        };
    }

    private Plan.PlannedStep step(Activation activation, Phase phase) {
        PhaseSpec spec =
                estimates.recipe().phase(phase, false, Optional.of(activation)).orElseThrow();
        Estimates own =
                new Estimates(estimates.recipe().with(Map.of(phase, spec)), estimates.measured(), estimates.gate());
        return new Plan.PlannedStep(phase, spec.on(), spec.within(), true, own.of(phase), false);
    }

    private Activation activation(String node) {
        return Objects.requireNonNull(change.nodes().get(node)).activation();
    }
}
