package dev.rota.coordinator.rollout.engine;

import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Applies the plan's failure policy to a failed step or health gate. */
final class FailureHandler {

    private FailureHandler() {}

    /**
     * Handles a failure: schedules a retry, rolls back the node's turn, or holds the rollout.
     *
     * @param held the hold to apply unless the policy retries or rolls back; a rollout that is held for its budget never rolls back
     * @param mayPass whether a retry may succeed
     */
    static RolloutState failed(RolloutState s, String node, Stuck stuck, Held held, boolean mayPass, Instant now) {
        FailurePolicy policy = s.plan().options().failure();
        if (s.rollbacks().containsKey(node)) {
            return hold(s.with(node, stuck), held);
        }
        int tries = TurnGates.holds(stuck)
                ? TurnGates.failures(s, node)
                : s.attempts(node, stuck.phase()) - s.attemptsBefore(s.batch(), node, stuck.phase());
        int used = Math.max(0, tries - 1);
        if (mayPass && used < policy.retries()) {
            return s.with(node, stuck.retryAt(now.plus(pause(policy, used)), held.sentence()));
        }
        if (policy.then() == FailurePolicy.Then.HOLD || BudgetRules.spent(s)) {
            return hold(s.with(node, stuck), held);
        }
        return NodeRollbackSteps.obstacle(s, node)
                .map(why -> hold(s.with(node, stuck), with(held, "no rollback by policy: " + why)))
                .orElseGet(() -> startRollback(
                        s,
                        node,
                        stuck,
                        RolloutStatus.RolledBack.BY_POLICY,
                        held.sentence(),
                        policy.then() == FailurePolicy.Then.ROLLBACK_ALL,
                        now));
    }

    /** Starts the rollback of the node's turn. */
    static RolloutState startRollback(
            RolloutState s, String node, Stuck stuck, String by, String why, boolean all, Instant now) {
        NodeRollback turnback = new NodeRollback(by, now, why, all, NodeRollbackSteps.steps(s, node));
        return s.turned(node, turnback).with(s.facts().rollbackStarted(node)).with(node, stuck.turnBack());
    }

    /**
     * Holds the rollout. An earlier hold stays, and its answers apply to all stuck nodes. A budget hold has no stuck node, so a later
     * failure replaces it. A requested pause or abort is kept.
     */
    static RolloutState hold(RolloutState s, Held held) {
        if (s.status() instanceof Held before) {
            return BudgetRules.spent(s) ? s.with(held.with(before.asked())) : s;
        }
        return s.with(held.with(s.status().asked()));
    }

    private static Duration pause(FailurePolicy policy, int used) {
        Duration doubled = policy.backoff().multipliedBy(1L << used);
        return doubled.compareTo(FailurePolicy.MAX_PAUSE) < 0 ? doubled : FailurePolicy.MAX_PAUSE;
    }

    static Held with(Held held, String line) {
        List<String> evidence = new ArrayList<>(held.evidence());
        evidence.add(line);
        return new Held(
                held.code(),
                held.node(),
                held.phase(),
                held.sentence(),
                evidence,
                held.since(),
                held.asked(),
                held.faulty());
    }
}
