package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.sim.Breach;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;

/** {@code rota rollback} for a reload or a reconfiguration, and its promises. */
record UndoCommand(OperatorWorld world, RemedyCommands remedies) {
    private static final int ROUNDS = 6;

    void run(Recovery first) throws Refusal {
        String change = first.getLaterChange();
        List<String> known = world.committed().rolloutOrder();
        Recovery advice = first;
        for (int round = 0; advice.getLaterChange().equals(change) && !advice.getUndone(); round++) {
            if (!advice.hasUndo() && !advice.hasUndoObstacle()) {
                throw new Breach("a rollback is refused without a reason", change);
            } else if (!advice.hasUndo()) {
                throw Refusal.of(new PlanResult.Refused(
                        advice.getUndoObstacle().getCode(),
                        advice.getUndoObstacle().getSentence()));
            }
            Remedy way = advice.getUndo();
            if (round == ROUNDS || way.getPrecondition().getBlocks()) {
                throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.NOT_NOW, way.getEffect());
            }
            remedies.run(way);
            advice = remedies.advice(ShopRecipe.NAME);
        }
        for (RolloutState r : world.committed().inOrder()) {
            boolean started = !known.contains(r.id()) && r.plan().operation().recovers();
            if (started && !r.plan().operation().keepsReleaseAndData()) {
                throw new Breach("the undo of a change within a release installs another", r.id());
            } else if (started
                    && r.status() instanceof RolloutStatus.Succeeded
                    && r.plan().rollbackOf().isPresent()) {
                requireGone(
                        world.committed().rollout(r.plan().rollbackOf().get()).orElseThrow());
            }
        }
    }

    private void requireGone(RolloutState change) {
        for (Server s : world.shop().servers()) {
            boolean hasModule =
                    change.plan().reload().filter(r -> !r.of(s.name).isEmpty()).isPresent() && s.moduleLoaded;
            boolean hasFiles = ConfigurationHistory.reached(change).contains(s.name)
                    && change.plan()
                            .reconfiguration()
                            .map(r -> r.nodes().get(s.name))
                            .filter(planned -> planned.digest().equals(s.files.loaded.toString()))
                            .isPresent();
            if (hasModule || hasFiles) {
                throw new Breach("a rollback reports a success that is false", change.id() + " on " + s.name);
            }
        }
    }
}
