package dev.rota.coordinator.explain;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Optional;

/** Says how to complete or roll back a partial reload, for when the adviser cannot ask the nodes. */
public final class ReloadAnswers {
    private ReloadAnswers() {}

    /** Empty once the reload with this id is evicted. */
    public static Optional<String> of(CoordinatorState s, String reload) {
        return s.rollout(reload)
                .filter(r -> r.plan().reload().isPresent())
                .map(r -> of(ReloadHistory.of(s, r.plan().cluster()), r));
    }

    /** For nodes whose modules differ. {@code reload} is empty if Rota has not loaded them. */
    public static String ofDifference(CoordinatorState s, String cluster, String reload) {
        return of(s, reload).orElse(fromDirectory("same", cluster));
    }

    private static String of(ReloadHistory history, RolloutState r) {
        Plan plan = r.plan();
        // Otherwise it has reached all its nodes, and one has joined or lost the modules since.
        boolean incomplete = history.open().contains(r.id());
        List<String> names = history.unreplaced(r);
        String forward = sameEverywhere(plan) && (incomplete || !ReloadRollbackPlanner.usedInstalledFiles(plan))
                ? "load the modules of " + r.id() + " on every node: 'rota reload " + plan.cluster() + " --from "
                        + r.id() + (names.isEmpty() ? "" : " --modules " + String.join(",", names)) + "'"
                : fromDirectory("same", plan.cluster());
        String back = ReloadRollbackPlanner.obstacle(plan).isEmpty()
                ? "roll every node back to the modules it ran before " + r.id() + ": '" + plan.undoCommand(r.id()) + "'"
                : fromDirectory("previous", plan.cluster());
        return incomplete && !RolloutHistory.loaded(r).isEmpty() ? forward + "; or " + back : forward;
    }

    private static String fromDirectory(String which, String cluster) {
        return "load the " + which + " files on every node, from a directory: 'rota reload " + cluster
                + " --from DIRECTORY'";
    }

    /** Files that were in place already may differ from node to node. */
    private static boolean sameEverywhere(Plan plan) {
        List<Reload.Change> changes = plan.reload().stream()
                .flatMap(r -> r.changes().values().stream())
                .flatMap(List::stream)
                .toList();
        return changes.stream().map(Reload.Change::name).distinct().count()
                == changes.stream()
                        .map(c -> c.name() + " " + c.after())
                        .distinct()
                        .count();
    }
}
