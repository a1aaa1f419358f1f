package dev.rota.coordinator.rollout.cluster;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Safety rule 16: soft mode never takes a product below its quorum. */
public final class QuorumRules {
    private QuorumRules() {}

    /** Whether the current hop must keep a quorum in the group of a node. */
    public static boolean apply(RolloutState s, String node) {
        return apply(s) && s.plan().groupOf(node).keepsQuorum();
    }

    private static boolean apply(RolloutState s) {
        return s.plan().safeguards().quorum()
                && s.hop().mode() == Mode.SOFT
                && !s.plan().operation().keepsNodesInService()
                && !s.plan().operation().onlyCompensates();
    }

    /** Why the node must keep running. Nodes that are out of service count as down, because they are about to be stopped. */
    public static Optional<GateProblem> problem(RolloutState s, String node, Map<String, NodeObservation> view) {
        NodeGroup group = s.plan().groupOf(node);
        boolean stopped = NodeStatus.of(node, view) == NodeStatus.STOPPED;
        // When no node serves, there is no quorum to lose, and a rollback must be able to stop the broken node.
        boolean lost = (s.rollbacks().containsKey(node) || s.plan().operation().recovers())
                && view.containsKey(node)
                && view.values().stream().noneMatch(o -> group.has(o.node()) && o.healthy());
        if (!apply(s, node) || stopped || lost) {
            return Optional.empty();
        }
        SortedSet<String> out = group.among(s.facts().outOfService());
        out.add(node);
        return observed(s, group, view)
                .map(quorum -> quorum.lostWithout(out))
                .orElse(Optional.of("no node reports the voting members, so the quorum cannot be checked"))
                .map(sentence ->
                        new GateProblem(HoldCode.QUORUM, sentence + group.id().where()));
    }

    /** The invariant, from the rollout's own facts: the nodes that it takes out of service are a minority. */
    public static Optional<String> violation(RolloutState before, RolloutState after) {
        if (!apply(after)) {
            return Optional.empty();
        }
        for (NodeGroup group : after.plan().groups()) {
            int out = group.among(after.facts().outOfService()).size();
            int all = group.nodes().size() + group.absent();
            // A single node may already be stopped, which only its gate can determine.
            if (group.keepsQuorum()
                    && out > 1
                    && out > group.among(before.facts().outOfService()).size()
                    && all - out <= all / 2) {
                return Optional.of(out + " of " + all + " members" + group.id().where()
                        + " would be out of service, which breaks the quorum");
            }
        }
        return Optional.empty();
    }

    public static Optional<Quorum> observed(RolloutState s, NodeGroup group, Map<String, NodeObservation> view) {
        SortedMap<String, String> members = new TreeMap<>();
        s.plan().members().stream()
                .filter(m -> !s.facts().left().contains(m.node()))
                .forEach(m -> members.put(m.node(), m.member()));
        return group.quorum(members, view);
    }
}
