package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.NodeState.Stuck;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus.Held;
import dev.rota.coordinator.rollout.state.Skip;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what an operator may skip: a whole turn that has changed nothing yet, or a step with no bearing on safety. A
 * gate that fails because of other nodes is answered by skipping those. A manual undrain needs only a retry. Skipping a failed SQL step confirms that the operator has run its statements.
 */
public final class SkipRules {
    private static final Set<Phase> WITHOUT_BEARING = EnumSet.of(
            Phase.ANNOUNCE,
            Phase.FINALIZE,
            Phase.CLEANUP,
            Phase.BEFORE_TURN,
            Phase.WHILE_STOPPED,
            Phase.AFTER_TURN,
            Phase.PREPARE_COPY,
            Phase.COPY);

    private SkipRules() {}

    /** Why skipping the node's step or turn is unsafe; empty if it is safe. */
    public static Optional<String> obstacle(RolloutState s, String node, Stuck stuck) {
        if (s.rollbacks().containsKey(node) && !stuck.phase().runsCommand() && !SmokeEvaluation.acceptable(s, node)) {
            return Optional.of(node + " is rolling back, and rollback steps cannot be skipped");
        }
        if (TurnGates.holds(stuck) && s.status() instanceof Held h && h.is(HoldCode.VERSION_WRONG)) {
            return Optional.of("the rollout cannot succeed while a finished node runs another version");
        }
        if (OutsideChanges.outdatedPlan(s)) {
            return Optional.of("the cluster has changed outside the rollout");
        }
        if (stepOnly(s, node, stuck)) {
            return Optional.empty();
        }
        List<String> faulty = faultyOthers(s, node, stuck);
        if (faulty.isEmpty()) {
            return turnObstacle(
                    s,
                    node,
                    node + " has already been changed, so its turn needs the "
                            + stuck.phase().label() + " step");
        }
        if (s.status() instanceof Held h && h.is(HoldCode.QUORUM)) {
            return Optional.of("the quorum needs " + String.join(", ", faulty));
        }
        NodeGroup group = s.plan().groupOf(node);
        if (s.plan().members().size() - faulty.size() - 1 < s.plan().minServing()
                || group.nodes().size() - group.among(faulty).size() - 1 < group.minServing()) {
            return Optional.of("too few nodes would serve without " + String.join(", ", faulty));
        }
        return faulty.stream()
                .flatMap(
                        n -> turnObstacle(
                                s,
                                n,
                                n + " has already been changed; repair it, or abort and plan again with --exclude " + n)
                                .stream())
                .findFirst();
    }

    /** Whether skipping lets the rollout progress. It does not if the next node's gate would fail for the same reason. */
    public static boolean helps(RolloutState s, String node, Stuck stuck) {
        boolean clusterWide = stuck.gate().isPresent()
                && !stepOnly(s, node, stuck)
                && s.status() instanceof Held h
                && h.faulty().isEmpty()
                && !h.is(HoldCode.NOT_OK_TO_STOP);
        boolean moreTurns = s.plan().batches().stream().skip(s.batch() + 1L).anyMatch(b -> b.has(Phase.VERIFY));
        return obstacle(s, node, stuck).isEmpty() && !(clusterWide && moreTurns);
    }

    /** The other nodes that fail this node's gate. Skipping the cause of the product's objection would not lift it. */
    static List<String> faultyOthers(RolloutState s, String node, Stuck stuck) {
        return stuck.gate().isPresent()
                        && s.status() instanceof Held h
                        && !h.faulty().contains(node)
                        && !h.is(HoldCode.NOT_OK_TO_STOP)
                        && !stepOnly(s, node, stuck)
                ? h.faulty()
                : List.of();
    }

    private static Optional<String> turnObstacle(RolloutState s, String node, String ifChanged) {
        if (!s.plan().operation().operatesProduct() && SelfUpgradeRules.runsCoordinator(s.plan(), node)) {
            return Optional.of(node + " runs a coordinator, and all coordinators must be upgraded before the agents");
        }
        if (s.plan().rejoins()) {
            return Optional.of("the rollout is only to make " + node + " a member again; retry it, or abort it");
        }
        if (s.plan().runsSql(s.hop())) {
            return Optional.of("the hop changes the shared database, so no node may stay behind");
        }
        if (s.hop().mode() != Mode.SOFT) {
            return Optional.of("in a full stop no node may stay behind");
        }
        if (s.changed(node)) {
            return Optional.of(ifChanged);
        }
        if (precedesRoles(s, node)) {
            return Optional.of("other roles must not change before " + node
                    + " has; abort, and if it stays stopped, plan again with --exclude " + node);
        }
        if (migratesForOthers(s, node)) {
            return Optional.of("the turn of " + node
                    + " has the migration that the other nodes need; abort, and plan again with --exclude " + node);
        }
        boolean lastHop = s.plan().endOf(s.hop()) == s.plan().batches().size();
        return lastHop
                ? Optional.empty()
                : Optional.of("the upgrade path continues beyond " + s.hop().to() + ", and " + node
                        + " would be left behind on " + s.hop().from() + ": a cluster may run at most two versions");
    }

    /** Safety rule 26: whether the node's turn in this hop is followed by that of another role. */
    private static boolean precedesRoles(RolloutState s, String node) {
        Plan plan = s.plan();
        String role = plan.groupOf(node).id().role();
        return !role.isEmpty()
                && !s.hop().from().equals(s.hop().to())
                && plan.batchesOf(s.hop()).stream()
                        .flatMap(b -> b.lanes().stream())
                        .filter(lane -> lane.has(Phase.INSTALL))
                        .dropWhile(lane -> !lane.node().equals(node))
                        .anyMatch(lane -> !plan.groupOf(lane.node()).id().role().equals(role));
    }

    /** Whether it is the only node with a migration, and another one would start the new release. */
    private static boolean migratesForOthers(RolloutState s, String node) {
        List<Plan.Lane> turns = s.plan().batchesOf(s.hop()).stream()
                .flatMap(b -> b.lanes().stream())
                .toList();
        List<String> migrating = turns.stream()
                .filter(lane -> lane.has(Phase.MIGRATE))
                .map(Plan.Lane::node)
                .toList();
        return s.plan().operation() instanceof Operation.Upgrade
                && migrating.equals(List.of(node))
                && turns.stream().anyMatch(lane -> !lane.node().equals(node) && lane.has(Phase.START));
    }

    /** A node that was broken before a rollback began may be unable to drain, which must not block its recovery. */
    private static boolean drainsBrokenNode(RolloutState s, String node, Stuck stuck) {
        return stuck.phase() == Phase.DRAIN
                && stuck.gate().isEmpty()
                && s.plan().operation().recovers()
                && s.monitoring().known(node, HoldCode.NODE_UNHEALTHY);
    }

    private static boolean stepOnly(RolloutState s, String node, Stuck stuck) {
        return WITHOUT_BEARING.contains(stuck.phase())
                || drainsBrokenNode(s, node, stuck)
                || TurnGates.holds(stuck)
                || SmokeEvaluation.acceptable(s, node)
                || stuck.phase().runsSql()
                || PendingEffects.undoes(s, node, stuck.step());
    }

    /** Skips the stuck step, gate or turn, or the faulty nodes. */
    static RolloutState skip(
            RolloutState state, String node, Stuck stuck, List<String> faulty, String by, Instant now) {
        if (TurnGates.holds(stuck)) {
            return TurnGates.skip(state, node, by);
        }
        if (SmokeEvaluation.acceptable(state, node)) {
            return SmokeEvaluation.accept(state, node, by).with(node, stuck.retry());
        }
        RolloutState s = state;
        if (!faulty.isEmpty()) {
            for (String other : faulty) {
                s = s.leftOut(other)
                        ? s
                        : s.with(new Skip(other, stuck.phase(), true, by, now)).with(other, new NodeState.Waiting());
            }
            return s.with(node, stuck.retry());
        }
        boolean turn = !stepOnly(s, node, stuck);
        return s.with(new Skip(node, stuck.phase(), turn, by, now)).with(node, turn ? stuck.leaveOut() : stuck.skip());
    }

    /** Describes the effect of a skip to an operator. */
    public static String effect(RolloutState s, String node, Stuck stuck) {
        if (stuck.phase() == Phase.JOIN && SmokeEvaluation.acceptable(s, node)) {
            return "accept these failures, and replace the data of " + node + " by that of the failing nodes";
        }
        if (stuck.gate().equals(Optional.of(GatePurpose.SMOKE)) || SmokeEvaluation.acceptable(s, node)) {
            return s.status() instanceof Held h && h.is(HoldCode.CENSUS_DIFFERS)
                    ? "accept these differences and continue"
                            + (stuck.gate().equals(Optional.of(GatePurpose.VERIFY))
                                    ? ", so that the other nodes may lose the same"
                                    : "")
                            + "; the result records them"
                    : "accept these failures for the rest of the rollout; other failures still hold it";
        }
        if (TurnGates.holds(stuck)) {
            return "accept these metrics and continue; later turns are still checked";
        }
        List<String> faulty = faultyOthers(s, node, stuck);
        if (!faulty.isEmpty()) {
            return "continue without " + String.join(", ", faulty)
                    + (faulty.size() == 1 ? ", which stays" : ", which stay") + " unchanged";
        }
        if (drainsBrokenNode(s, node, stuck)) {
            return "stop " + node + " without draining it; any clients that it still has are cut off";
        }
        if (s.plan().operation() instanceof Operation.Finalize) {
            return "record the upgrade as finalized; only after you have finalized "
                    + s.hop().to() + " yourself";
        }
        if (stuck.phase() == Phase.FINALIZE) {
            return s.plan().endOf(s.hop()) == s.plan().batches().size()
                    ? "continue without finalizing; 'rota rollouts finalize " + s.id() + "' does it later"
                    : "continue with the next hop; only after you have finalized "
                            + s.hop().to() + " yourself";
        }
        if (stuck.phase().runsSql()) {
            return "continue; only after you have run the remaining statements of this step yourself";
        }
        if (PendingEffects.undoes(s, node, stuck.step())) {
            return "continue without undoing the " + stuck.phase().label() + " step of " + node
                    + "; 'rota doctor' lists it as a leftover";
        }
        return WITHOUT_BEARING.contains(stuck.phase())
                ? "continue without the " + stuck.phase().label() + " step of " + node
                : "continue without " + node + ", which stays unchanged";
    }
}
