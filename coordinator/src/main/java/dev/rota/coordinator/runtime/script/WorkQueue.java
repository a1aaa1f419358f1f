package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.HostExclusion;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Says what unattended work has to wait for on its cluster. Rollouts go first, in the order of their {@link ClusterQueue}, then runs in the
 * order of their start, and then the release policy. Work that only waits holds up nothing that may pass it. Thread-safe.
 */
public record WorkQueue(ClusterConfig config) {

    /** What the calendar and the queue allow a run that is about to begin its current step. */
    public CalendarAdmission admission(CoordinatorState s, Run run, Instant now) {
        CalendarAdmission calendar = RunAdmission.admission(s.calendar(), run.script(), now);
        return busy(s, run, now)
                .filter(any -> calendar.open(now))
                .map(why -> CalendarAdmission.closed(CalendarAdmission.BUSY, why, Optional.empty()))
                .orElse(calendar);
    }

    /** As {@link RunActivity#idle}, but also while the run waits for its cluster. */
    boolean idle(CoordinatorState s, Run run, Instant now) {
        return RunActivity.idle(s, run, now)
                || (run.status() instanceof RunStatus.Waiting
                        && busy(s, run, now).isPresent());
    }

    /** What the next step of the run that works on a cluster has to wait for. */
    Optional<String> busy(CoordinatorState s, Run run, Instant now) {
        List<Run> older = s.runs().unfinished().stream()
                .takeWhile(other -> !other.id().equals(run.id()))
                .toList();
        return next(run).flatMap(step -> busy(s, step, run.id(), older, now));
    }

    /** The same for a script whose run has not started. */
    Optional<String> busy(CoordinatorState s, Script script, Instant now) {
        return next(script, 0).flatMap(step -> busy(s, step, "", s.runs().unfinished(), now));
    }

    /** The same for the upgrade of a release policy. */
    Optional<String> busy(CoordinatorState s, PlanRequest upgrade, Instant now) {
        Script.Step step = new Script.Step("", new Task.Operation(upgrade), false, Optional.empty());
        return busy(s, step, "", s.runs().unfinished(), now);
    }

    private Optional<String> busy(CoordinatorState s, Script.Step step, String ownRun, List<Run> older, Instant now) {
        return occupied(s, step, ownRun)
                .or(() -> older.stream()
                        .filter(run -> claims(s, run, step.cluster(), now))
                        .findFirst()
                        .map(run -> "run " + run.id() + " is ahead on cluster "
                                + step.cluster().orElseThrow()));
    }

    /** Whether the run is on its way to work on that cluster. */
    private boolean claims(CoordinatorState s, Run run, Optional<String> cluster, Instant now) {
        boolean sleeps =
                run.step().filter(step -> step.task() instanceof Task.Pause).isPresent();
        return next(run)
                .filter(step -> step.cluster().equals(cluster) && !sleeps && !RunActivity.idle(s, run, now))
                .filter(step -> occupied(s, step, run.id()).isEmpty())
                .isPresent();
    }

    /** The rollout or command that keeps a step from starting. */
    private Optional<String> occupied(CoordinatorState s, Script.Step step, String ownRun) {
        String cluster = step.cluster().orElseThrow();
        Optional<Task.Operation> operation = step.operation();
        Optional<RolloutState> rollout = operation
                .filter(o -> !o.toLatest())
                .map(o -> obstacle(s, o))
                .orElseGet(() -> ClusterQueue.atWork(s, cluster));
        return rollout.or(() -> operation.flatMap(any -> SelfUpgradeExclusion.active(s)))
                .map(r -> ClusterQueue.describe(r) + "; see 'rota why " + r.id() + "'")
                .or(() -> HostExclusion.patching(s, cluster))
                .or(() -> operation.flatMap(o -> neighbour(s, o)))
                .or(() -> s.runs()
                        .commandingNodesOf(cluster)
                        .filter(run -> !run.id().equals(ownRun))
                        .map(run -> "run " + run.id() + " is running a command on cluster " + cluster));
    }

    /** Turns on all nodes need them to run one release. */
    private Optional<RolloutState> obstacle(CoordinatorState s, Task.Operation o) {
        boolean turnsOnAllNodes =
                !servesThroughout(o) && o.request().options().selection().only().isEmpty();
        return ClusterQueue.obstacle(s, o.request())
                .or(() -> ClusterQueue.halfDone(s, o.cluster()).filter(any -> turnsOnAllNodes));
    }

    private Optional<String> neighbour(CoordinatorState s, Task.Operation o) {
        Inventory inventory = config.inventory();
        return inventory
                .cluster(o.cluster())
                .flatMap(cluster -> HostExclusion.conflict(s, inventory, cluster.name(), cluster.nodeNames())
                        .filter(any -> !servesThroughout(o)
                                || HostExclusion.conflict(
                                                s,
                                                inventory,
                                                cluster.name(),
                                                cluster.nodeNames(),
                                                ClusterQueue::onlyWaits)
                                        .isPresent()));
    }

    private boolean servesThroughout(Task.Operation o) {
        return o.kind() == OperationKind.BACKUP
                && config.inventory()
                        .cluster(o.cluster())
                        .flatMap(cluster -> config.recipes().find(cluster.recipe()))
                        .filter(recipe -> !recipe.backsUpStopped())
                        .isPresent();
    }

    private static Optional<Script.Step> next(Run run) {
        return run.cleansUp() ? Optional.empty() : next(run.script(), run.ends().size());
    }

    private static Optional<Script.Step> next(Script script, int from) {
        return script.steps().stream()
                .skip(from)
                .filter(step -> step.cluster().isPresent())
                .findFirst();
    }
}
