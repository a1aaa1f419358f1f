package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Duration;
import java.util.Set;

/**
 * Decides how long a node is watched after it has loaded modules. The plan gives the stable time only to the canaries. If there are smoke
 * tests, it passes in the smoke gate instead of the health gate, so that the tests repeat and an abort need not wait.
 */
public final class CanaryWatch {
    private CanaryWatch() {}

    /** The stable time of the health gate at this step of the node's lane. */
    public static Duration ofHealthGate(RolloutState s, String node, int step) {
        Plan plan = s.plan();
        if (!loadsModules(plan)) {
            return s.healthCheck(node, step).stable(plan.gate());
        }
        return plan.monitoringPolicy().runsSmokeTests() ? Duration.ZERO : watch(s, node);
    }

    /** How long the smoke gate that this node holds stays open. */
    public static Duration ofSmokeGate(RolloutState s, String node) {
        return loadsModules(s.plan()) ? watch(s, node) : Duration.ZERO;
    }

    private static boolean loadsModules(Plan plan) {
        return plan.reload().isPresent() && !plan.operation().recovers();
    }

    private static Duration watch(RolloutState s, String node) {
        boolean replacesSkippedCanary = Set.of(node).containsAll(s.facts().upgraded());
        boolean watched = !s.rollbacks().containsKey(node)
                && s.currentBatch().flatMap(batch -> batch.lane(node)).stream()
                        .flatMap(lane -> lane.steps().stream())
                        .filter(step -> step.phase() == Phase.VERIFY)
                        .anyMatch(step -> step.check() == HealthCheck.STABLE || replacesSkippedCanary);
        return watched ? s.plan().gate().stable() : Duration.ZERO;
    }
}
