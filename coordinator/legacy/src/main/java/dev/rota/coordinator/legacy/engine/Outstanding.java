package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Recipe.On;
import dev.rota.coordinator.legacy.plan.Plan;
import java.util.List;
import java.util.Optional;

public final class Outstanding {
    private Outstanding() {}

    static Optional<Plan.PlannedStep> step(RolloutState state, String node, int step) {
        List<Plan.PlannedStep> lane = state.lane(node);
        return step < lane.size() ? Optional.of(lane.get(step)) : Optional.empty();
    }

    static boolean goesBack(RolloutState state, String node, int step) {
        return step(state, node, step).filter(Plan.PlannedStep::back).isPresent();
    }

    static boolean undoes(RolloutState state, String node, int step) {
        return step(state, node, step).filter(Plan.PlannedStep::undo).isPresent();
    }

    static boolean onPeer(Plan.PlannedStep step) {
        return step.on() == On.PEER;
    }
}
