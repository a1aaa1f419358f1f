package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a reload or a reconfiguration run while the cluster's rollout only waits for its window. That rollout then waits until the other
 * has ended, and comes after it in the history, because its remaining changes are the later ones.
 */
public final class UrgentWork {

    private static final Set<String> WINDOW_WAITS = Set.of(
            CalendarAdmission.OUTSIDE_WINDOW,
            CalendarAdmission.TOO_SHORT,
            CalendarAdmission.WINDOW_CLOSED,
            CalendarAdmission.FROZEN,
            CalendarAdmission.BUSY);

    private UrgentWork() {}

    /** Whether the rollout waits for its window, and has left every node in service. */
    public static boolean yields(RolloutState r) {
        return r.status() instanceof RolloutStatus.WaitingForCalendar waiting
                && WINDOW_WAITS.contains(waiting.code())
                && r.plan().options().binding().isPresent()
                && r.rollbacks().isEmpty()
                && r.nodes().keySet().stream().allMatch(r.facts()::serving);
    }

    /** The rollout before which the plan may run; empty if the plan is not urgent, or the cluster is idle or at work. */
    public static Optional<RolloutState> overtaken(CoordinatorState s, Plan plan) {
        boolean hotFix = plan.reload().isPresent() || plan.reconfiguration().isPresent();
        return overtaken(s, plan.cluster(), hotFix, plan.options());
    }

    /** The same for a request. */
    public static Optional<RolloutState> overtaken(CoordinatorState s, PlanRequest request) {
        OperationRequest operation = request.operation();
        boolean undoesReload = operation instanceof OperationRequest.Rollback rollback
                && s.rollout(rollback.rollout()).flatMap(r -> r.plan().reload()).isPresent();
        boolean hotFix = undoesReload
                || operation.kind() == OperationKind.RELOAD
                || operation.kind() == OperationKind.RECONFIGURE;
        return overtaken(s, request.cluster(), hotFix, request.options());
    }

    private static Optional<RolloutState> overtaken(
            CoordinatorState s, String cluster, boolean hotFix, RolloutOptions options) {
        // Work that is bound to a window itself is not urgent.
        return hotFix && options.binding().isEmpty() ? s.active(cluster).filter(UrgentWork::yields) : Optional.empty();
    }

    /** Why a rollout that waits for the calendar may not continue, although its window may be open. */
    public static Optional<String> obstacle(CoordinatorState s, RolloutState waiting) {
        String cluster = waiting.plan().cluster();
        return s.active(cluster)
                .filter(other -> waiting.overtakenBy(other.id()))
                .map(other -> "rollout " + other.id() + " is " + other.status().label() + " on the same cluster")
                .or(() -> s.runs()
                        .commandingNodesOf(cluster)
                        .map(run -> "run " + run.id() + " is running a command on the nodes"));
    }

    /** Describes a node that urgent work has left out of service. The gates of the waiting rollout may not notice a drain. */
    public static Optional<String> leftOver(CoordinatorState s, RolloutState waiting) {
        return s.clusterFacts().leftOver(waiting.plan().cluster()).stream()
                .filter(c -> waiting.overtakenBy(c.rollout()) && Compensation.TAKES_OUT.contains(c.phase()))
                .findFirst()
                .map(c -> c.sentence() + "; see 'rota recover " + waiting.plan().cluster() + "'");
    }

    /** Notes in the waiting rollout that {@code urgent} has started, and moves it to the end of the history. */
    static CoordinatorState started(CoordinatorState s, RolloutState waiting, RolloutState urgent) {
        String sentence = "rollout " + urgent.id() + " ("
                + urgent.plan().operation().label() + ") began while this one waited for its window";
        Amendment note = new Amendment(
                Amendment.Kind.OVERTAKEN,
                waiting.batch(),
                urgent.startedBy(),
                urgent.startedAt(),
                sentence,
                urgent.id());
        List<String> order = new ArrayList<>(s.rolloutOrder());
        order.remove(waiting.id());
        order.add(waiting.id());
        return s.withRollouts(
                ImmutableSorted.with(
                        s.rollouts(),
                        waiting.id(),
                        waiting.amended(waiting.plan(), note).nextRevision()),
                order);
    }
}
