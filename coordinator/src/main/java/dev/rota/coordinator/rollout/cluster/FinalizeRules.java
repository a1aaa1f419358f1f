package dev.rota.coordinator.rollout.cluster;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.Skip;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Safety rule 18: the finalize phase runs once, and only when every node runs the target. */
public final class FinalizeRules {
    private FinalizeRules() {}

    /** Whether the rollout ends without finalizing, because an operator skipped a node. */
    public static boolean withheld(RolloutState s) {
        return s.skipped().stream().anyMatch(Skip::turn);
    }

    /** Whether the current hop's finalize step has succeeded. */
    public static boolean done(RolloutState s) {
        int first = s.hop().firstBatch();
        return s.history().stream()
                .anyMatch(r -> r.batch() >= first
                        && r.phase() == Phase.FINALIZE
                        && r.gate().isEmpty()
                        && r.outcome() == StepReport.Outcome.DONE);
    }

    /** What keeps the cluster from being finalized now. */
    public static List<GateProblem> problems(RolloutState s, Map<String, NodeObservation> view) {
        List<GateProblem> problems = new ArrayList<>();
        Version target = s.hop().to();
        for (Plan.Member member : s.plan().members()) {
            String node = member.node();
            NodeObservation o = view.get(node);
            if (o == null) {
                problems.add(
                        new GateProblem(HoldCode.AGENT_SILENT, "the agent of " + node + " is not responding", node));
            } else if (!o.healthy()) {
                problems.add(new GateProblem(HoldCode.NODE_UNHEALTHY, node + " is not serving", node));
            } else if (!o.version().equals(Optional.of(target))) {
                problems.add(new GateProblem(
                        HoldCode.VERSION_WRONG,
                        node + " runs " + o.version().map(Version::text).orElse("an unknown version") + ", not "
                                + target,
                        node));
            }
        }
        for (NodeGroup group : s.plan().groups()) {
            Optional<Quorum> members = QuorumRules.observed(s, group, view);
            if (members.isEmpty()) {
                problems.add(new GateProblem(HoldCode.MEMBERS_DISAGREE, "no node reports the voting members"));
            } else if (!members.get().unobserved().isEmpty()) {
                problems.add(new GateProblem(
                        HoldCode.MEMBERS_DISAGREE,
                        "the version of member " + members.get().unobserved().first()
                                + " is unknown, because it is not in the inventory"));
            }
        }
        return problems;
    }

    /** Why the node may not start the finalize step from this state. */
    public static Optional<String> violation(RolloutState before, String node) {
        if (!(before.node(node) instanceof NodeState.Gating g && g.purpose() == GatePurpose.FINALIZE)) {
            return Optional.of("without passing its gate");
        }
        if (done(before)) {
            return Optional.of("a second time");
        }
        boolean behind = before.plan().members().stream()
                .map(Plan.Member::node)
                .anyMatch(n -> !before.facts().upgraded().contains(n)
                        && !before.versionBefore(n).equals(before.hop().to()));
        return behind || !before.plan().safeguards().absent().isEmpty()
                ? Optional.of("before every node runs " + before.hop().to())
                : Optional.empty();
    }
}
