package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the serving peer that assists in another node's step. */
final class PeerSelector {
    private PeerSelector() {}

    /** Serving nodes other than this one, upgraded ones first, in the order of the inventory. */
    static List<String> candidates(RolloutState state, String node) {
        List<String> sorted = new ArrayList<>(upgraded(state, node));
        serving(state, node).filter(n -> !sorted.contains(n)).forEach(sorted::add);
        return sorted;
    }

    /**
     * The peer for an attempt. Each attempt uses the next candidate, since the previous one may have caused the failure. A node joins
     * through a peer on its own release if there is one.
     */
    static Optional<String> choose(RolloutState state, String node, Plan.PlannedStep step, int attempt) {
        List<String> alike = step.back() ? others(state, node) : upgraded(state, node);
        List<String> all = step.phase() == Phase.JOIN && !alike.isEmpty() ? alike : candidates(state, node);
        if (all.isEmpty() && step.phase() == Phase.LEAVE && state.hop().mode() == Mode.FULL_STOP) {
            all = drainedMembers(state, node);
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get((attempt - 1) % all.size()));
    }

    /** A rollback that restores closes all nodes before the first one leaves. */
    private static List<String> drainedMembers(RolloutState state, String node) {
        NodeGroup group = state.plan().groupOf(node);
        return state.facts().outOfService().stream()
                .filter(n -> group.has(n) || group.single())
                .filter(n -> !n.equals(node) && state.facts().member(n))
                .sorted(Comparator.comparing(n -> mayBeDown(state, n)))
                .toList();
    }

    private static List<String> upgraded(RolloutState state, String node) {
        return serving(state, node)
                .filter(n -> state.facts().upgraded().contains(n)
                        || state.versionBefore(n).equals(state.hop().to()))
                .toList();
    }

    private static List<String> others(RolloutState state, String node) {
        List<String> upgraded = upgraded(state, node);
        return serving(state, node).filter(n -> !upgraded.contains(n)).toList();
    }

    /** The serving peers in the node's group, or in the cluster if it is alone there, without those that are about to leave service. */
    private static Stream<String> serving(RolloutState state, String node) {
        NodeGroup group = state.plan().groupOf(node);
        List<String> all = state.plan().members().stream()
                .map(Plan.Member::node)
                .filter(n -> group.has(n) || group.single())
                .filter(n -> !n.equals(node) && state.facts().serving(n) && !ParallelTurnRules.isLeaving(state.node(n)))
                .toList();
        List<String> reliable = all.stream().filter(n -> !mayBeDown(state, n)).toList();
        return (reliable.isEmpty() ? all : reliable).stream();
    }

    /** Gates do not require these nodes to serve. */
    private static boolean mayBeDown(RolloutState state, String node) {
        return state.leftOut(node)
                || (!state.facts().upgraded().contains(node)
                        && state.monitoring().known(node, HoldCode.NODE_UNHEALTHY));
    }
}
