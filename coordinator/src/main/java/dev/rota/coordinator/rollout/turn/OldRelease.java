package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Whether the release that a full stop began with can simply be started again, on which nodes, and in which order. */
public final class OldRelease {
    /** The old release tolerates the SQL of {@code expand}. Nobody knows what an operator's command does to a stopped node. */
    private static final Set<Phase> CHANGES =
            EnumSet.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.CONTRACT, Phase.WHILE_STOPPED);

    private static final Set<Phase> NEED_HEALTH = EnumSet.of(Phase.VERIFY, Phase.UNDRAIN, Phase.AFTER_TURN);

    private OldRelease() {}

    /** Whether the current hop is a full stop that has changed no release and no data, and has not begun its own start. */
    public static boolean intact(RolloutState s) {
        Operation operation = s.plan().operation();
        // A recovery stops a release that may be broken, and a restart has nothing left to do but to start.
        boolean stopsWorkingRelease = operation instanceof Operation.Upgrade
                || operation instanceof Operation.Backup
                || s.plan().patch().isPresent();
        return stopsWorkingRelease
                && s.hop().mode() == Mode.FULL_STOP
                && s.nodes().keySet().stream().noneMatch(node -> pastTheStop(s, node));
    }

    private static boolean pastTheStop(RolloutState s, String node) {
        boolean startedAsPlanned = s.begun(node, Phase.START) && !s.rollbacks().containsKey(node);
        return startedAsPlanned || CHANGES.stream().anyMatch(phase -> s.begun(node, phase));
    }

    /** Whether an abort is bringing it back. */
    public static boolean returning(RolloutState s) {
        return !s.rollbacks().isEmpty()
                && s.status().asked().filter(RolloutStatus.Stopping::abort).isPresent()
                && intact(s);
    }

    /** Whether the node ran as a member when the hop began. Any other one may have been stopped for a reason. */
    public static boolean ranOn(RolloutState s, String node) {
        boolean wasDown = s.hop().firstBatch() == 0 && s.plan().basis().containsKey(PlanBasis.stopped(node));
        return !wasDown && !s.hop().detached().contains(node);
    }

    /** The node that must get further before this one takes its next step. They return in the order that the plan has for the new release. */
    public static Optional<String> awaited(RolloutState s, String node) {
        int own = position(s, node);
        return s.nodes().keySet().stream()
                .filter(other -> position(s, other) < own)
                .findFirst();
    }

    /** The batch in which the plan has the node's next step. The steps that the abort found in progress come first. */
    private static int position(RolloutState s, String node) {
        List<Plan.PlannedStep> lane = s.lane(node);
        NodeState state = s.node(node);
        if (state.step() >= lane.size()) {
            return Integer.MAX_VALUE;
        } else if (!s.rollbacks().containsKey(node)) {
            return -1;
        }
        Phase next = lane.get(state.step()).phase();
        int end = s.plan().endOf(s.hop());
        // A node that did not serve before must not keep the others out of service.
        boolean mayNeverPass = NEED_HEALTH.contains(next) && s.monitoring().known(node, HoldCode.NODE_UNHEALTHY);
        return mayNeverPass
                ? end
                : IntStream.range(s.hop().firstBatch(), end)
                        .filter(batch -> s.plan().batches().get(batch).lane(node).stream()
                                .flatMap(planned -> planned.steps().stream())
                                .anyMatch(step -> step.phase() == next))
                        .findFirst()
                        .orElse(end);
    }
}
