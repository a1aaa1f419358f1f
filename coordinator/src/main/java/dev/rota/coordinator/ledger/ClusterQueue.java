package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.FirstChange;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Safety rule 41: of a cluster's unfinished rollouts only one works at a time, and one that only waits lets others pass. */
public final class ClusterQueue {
    /** The rollout at work comes first, then one that has changed nodes, and then the oldest. */
    public static final Comparator<RolloutState> ORDER = Comparator.comparing(ClusterQueue::onlyWaits)
            .thenComparing(r -> r.status().waitsSince().isPresent())
            .thenComparing(RolloutState::untouched)
            .thenComparing(RolloutState::startedAt);

    private ClusterQueue() {}

    /** The cluster's unfinished rollouts, in the order in which they may work. */
    public static List<RolloutState> of(CoordinatorState s, String cluster) {
        return s.rollouts().values().stream()
                .filter(r -> !r.status().ended() && r.plan().cluster().equals(cluster))
                .sorted(ORDER)
                .toList();
    }

    /** Whether the rollout waits at a point at which other work can neither harm it nor the service. */
    public static boolean onlyWaits(RolloutState r) {
        boolean waits;
        if (r.status() instanceof RolloutStatus.WaitingForCalendar waiting) {
            // During the survey before its first change, it is about to work.
            waits = !waiting.code().equals(CalendarAdmission.NOT_CHECKED);
        } else {
            boolean atSafePoint = r.status() instanceof RolloutStatus.Paused || FirstChange.ahead(r);
            waits = r.status().waitsSince().isPresent()
                    && atSafePoint
                    && !r.plan().operation().recovers();
        }
        return waits && r.rollbacks().isEmpty() && r.nodes().keySet().stream().allMatch(r.facts()::serving);
    }

    /** Whether the rollout only waits, and has changed no node. That can last for weeks. */
    public static boolean waitsToBegin(RolloutState r) {
        return onlyWaits(r) && r.untouched();
    }

    /** The rollout that occupies the cluster, as opposed to those that only wait. */
    public static Optional<RolloutState> atWork(CoordinatorState s, String cluster) {
        return s.active(cluster).filter(r -> !onlyWaits(r));
    }

    /** The rollout that waits between two turns of a change of the release. */
    public static Optional<RolloutState> halfDone(CoordinatorState s, String cluster) {
        return of(s, cluster).stream()
                .filter(r ->
                        onlyWaits(r) && !r.untouched() && !r.plan().operation().keepsReleaseAndData())
                .findFirst();
    }

    /** The rollout that must end before the plan can be applied. */
    public static Optional<RolloutState> obstacle(CoordinatorState s, Plan plan) {
        return obstacle(s, plan.cluster(), plan.operation().kind(), plan.options());
    }

    /** The same for a request. */
    public static Optional<RolloutState> obstacle(CoordinatorState s, PlanRequest request) {
        // The undo of a reload or a reconfiguration is another one.
        OperationKind kind = request.operation() instanceof OperationRequest.Rollback rollback
                ? s.rollout(rollback.rollout())
                        .map(r -> r.plan().operation().kind())
                        .filter(undone -> undone == OperationKind.RELOAD || undone == OperationKind.RECONFIGURE)
                        .orElse(OperationKind.ROLLBACK)
                : request.operation().kind();
        return obstacle(s, request.cluster(), kind, request.options());
    }

    private static Optional<RolloutState> obstacle(
            CoordinatorState s, String cluster, OperationKind kind, RolloutOptions options) {
        return of(s, cluster).stream()
                .filter(r -> !onlyWaits(r) || !mayPass(kind, r) || repeats(kind, options, r))
                .findFirst();
    }

    private static boolean mayPass(OperationKind kind, RolloutState waiting) {
        return switch (kind) {
            case BACKUP, RESTART, RELOAD, RECONFIGURE, PATCH -> true;
            case UPGRADE, ROLLBACK, RESTORE, REPAIR, FINALIZE ->
                FirstChange.ahead(waiting) && waiting.plan().operation().keepsReleaseAndData();
            case SELF_UPGRADE -> false;
        };
    }

    /** The same work for the same window would only pile up, for example during a freeze. */
    private static boolean repeats(OperationKind kind, RolloutOptions options, RolloutState waiting) {
        Plan other = waiting.plan();
        return other.operation().kind() == kind
                && other.options()
                        .binding()
                        .map(WindowBinding::window)
                        .equals(options.binding().map(WindowBinding::window));
    }

    /** The record of the cluster's data that a new plan meets. A rollout's steps are recorded only when it ends. */
    public static ClusterData data(CoordinatorState s, String cluster) {
        return halfDone(s, cluster)
                .map(waiting -> DataRecords.during(s, waiting))
                .orElseGet(() -> DataRecords.of(s, cluster));
    }

    /** Why a rollout that waits may not continue, although its window may be open. */
    public static Optional<String> busy(CoordinatorState s, RolloutState waiting) {
        String cluster = waiting.plan().cluster();
        return atWork(s, cluster)
                .filter(other -> !other.id().equals(waiting.id()))
                .map(ClusterQueue::describe)
                .or(() -> s.runs()
                        .commandingNodesOf(cluster)
                        .map(run -> "run " + run.id() + " is running a command on the nodes"));
    }

    public static String describe(RolloutState r) {
        return "rollout " + r.id() + " of cluster " + r.plan().cluster() + " is "
                + r.status().label();
    }

    /** Describes a node that other work has left out of service. The gates of the waiting rollout may not notice a drain. */
    public static Optional<String> leftOver(CoordinatorState s, RolloutState waiting) {
        return s.clusterFacts().leftOver(waiting.plan().cluster()).stream()
                .filter(c -> waiting.overtakenBy(c.rollout()) && Compensation.TAKES_OUT.contains(c.phase()))
                .findFirst()
                .map(c -> c.sentence() + "; see 'rota recover " + waiting.plan().cluster() + "'");
    }

    /** Notes in the cluster's other rollouts that this one works, and moves them behind it in the history: their changes are the later ones. */
    static CoordinatorState passed(CoordinatorState before, RolloutState working, Instant at) {
        CoordinatorState s = before;
        for (RolloutState waiting : of(before, working.plan().cluster())) {
            if (!waiting.id().equals(working.id())) {
                List<String> order = new ArrayList<>(s.rolloutOrder());
                order.remove(waiting.id());
                order.add(waiting.id());
                s = s.withRollouts(
                        ImmutableSorted.with(s.rollouts(), waiting.id(), noted(waiting, working, at)), order);
            }
        }
        return s;
    }

    private static RolloutState noted(RolloutState waiting, RolloutState working, Instant at) {
        if (waiting.overtakenBy(working.id())) {
            return waiting;
        }
        String sentence =
                "rollout " + working.id() + " (" + working.plan().operation().label() + ") ran while this one waited";
        Amendment note = new Amendment(
                Amendment.Kind.OVERTAKEN, waiting.batch(), working.startedBy(), at, sentence, working.id());
        return waiting.amended(waiting.plan(), note).nextRevision();
    }
}
