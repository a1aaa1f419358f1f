package dev.rota.coordinator.rollout.cluster;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.domain.plan.Safeguards;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Safety rule 16: soft mode never takes a product below its quorum. */
public final class QuorumRules {
    private QuorumRules() {}

    /** Whether the current hop must keep a quorum. */
    public static boolean apply(RolloutState s) {
        return s.plan().safeguards().quorum()
                && s.hop().mode() == Mode.SOFT
                && !s.plan().operation().keepsNodesInService()
                && !s.plan().operation().onlyCompensates();
    }

    /** Why the node must keep running. Nodes that are out of service count as down, because they are about to be stopped. */
    public static Optional<GateProblem> problem(RolloutState s, String node, Map<String, NodeObservation> view) {
        boolean stopped = NodeStatus.of(node, view) == NodeStatus.STOPPED;
        // When no node serves, there is no quorum to lose, and a rollback must be able to stop the broken node.
        boolean lost = (s.rollbacks().containsKey(node) || s.plan().operation().recovers())
                && view.containsKey(node)
                && view.values().stream().noneMatch(NodeObservation::healthy);
        if (!apply(s) || stopped || lost) {
            return Optional.empty();
        }
        SortedSet<String> out = new TreeSet<>(s.facts().outOfService());
        out.add(node);
        return observed(s, view)
                .map(quorum -> quorum.lostWithout(out))
                .orElse(Optional.of("no node reports the voting members, so the quorum cannot be checked"))
                .map(sentence -> new GateProblem(HoldCode.QUORUM, sentence));
    }

    /** The invariant, from the rollout's own facts: the nodes that it takes out of service are a minority. */
    public static Optional<String> violation(RolloutState before, RolloutState after) {
        int out = after.facts().outOfService().size();
        int all = after.plan().members().size()
                + after.plan().safeguards().absent().size();
        // A single node may already be stopped, which only its gate can determine.
        boolean broken =
                apply(after) && out > 1 && out > before.facts().outOfService().size() && all - out <= all / 2;
        return broken
                ? Optional.of(out + " of " + all + " members would be out of service, which breaks the quorum")
                : Optional.empty();
    }

    static Optional<Quorum> observed(RolloutState s, Map<String, NodeObservation> view) {
        SortedMap<String, String> members = new TreeMap<>();
        s.plan().members().stream()
                .filter(m -> !s.facts().left().contains(m.node()))
                .forEach(m -> members.put(m.node(), m.member()));
        Safeguards safeguards = s.plan().safeguards();
        return Quorum.of(members, safeguards.absent().size(), safeguards.votersListed(), view);
    }
}
