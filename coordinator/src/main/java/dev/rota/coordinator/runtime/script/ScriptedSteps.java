package dev.rota.coordinator.runtime.script;

import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.dispatch.StepAdmission;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.RolloutProposer;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps a script's rollout that continues after a wait from acting before the commands that were undone for the wait have run again. If
 * one of them fails, the rollout is held as soon as every node serves. Confined to the event loop.
 */
public final class ScriptedSteps implements StepAdmission {

    private final StepAdmission others;
    private final Proposer proposer;
    private final RolloutProposer changes;
    private final Clock clock;

    /** A step must also pass {@code others}. */
    public ScriptedSteps(StepAdmission others, Proposer proposer, RolloutProposer changes, Clock clock) {
        this.others = others;
        this.proposer = proposer;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public void connected(String node) {
        others.connected(node);
    }

    @Override
    public boolean admits(String rolloutId, String node, Predicate<String> inProgress) {
        Optional<CoordinatorState> tip = proposer.tip();
        Optional<Run> run = tip.flatMap(state -> state.runOf(rolloutId));
        Optional<RolloutState> rollout =
                tip.flatMap(state -> state.rollout(rolloutId)).filter(RunActivity::continues);
        boolean blocked = run.isPresent() && rollout.isPresent() && blocks(run.get(), rollout.get(), node);
        return !blocked && others.admits(rolloutId, node, inProgress);
    }

    private boolean blocks(Run run, RolloutState rollout, String node) {
        Optional<CommandRun> failed = run.failedRedo();
        if (failed.isEmpty()) {
            return run.commands().executing().isPresent() || run.nextRedo().isPresent();
        }
        if (midTurn(rollout) || !startsWork(rollout.node(node))) {
            return false;
        }
        String sentence = run.obstacle(failed.get());
        changes.propose(
                rollout.id(),
                new Event.Rechecked(
                        node,
                        List.of(new GateProblem(HoldCode.STEP_REFUSED, sentence, node)),
                        List.of(),
                        Map.of(),
                        clock.now()));
        return true;
    }

    /** Nothing may keep a node from returning to service. */
    private static boolean midTurn(RolloutState r) {
        Predicate<String> acted = node -> r.historyOf(node).stream()
                .anyMatch(step -> step.gate().isEmpty()
                        && step.batch() >= r.hop().firstBatch()
                        && Compensation.TAKES_OUT.contains(step.phase()));
        return !r.rollbacks().isEmpty()
                || !ReloadRules.unproven(r).isEmpty()
                || r.facts().outOfService().stream().anyMatch(acted);
    }

    private static boolean startsWork(NodeState state) {
        return state instanceof NodeState.Working
                || (state instanceof NodeState.Gating gate && gate.purpose() == GatePurpose.TAKE_OUT);
    }
}
