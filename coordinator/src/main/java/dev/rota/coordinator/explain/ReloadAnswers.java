package dev.rota.coordinator.explain;

import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lists the operator's options for a partial reload: complete it or roll it back across the cluster. */
public final class ReloadAnswers {
    private ReloadAnswers() {}

    /** The answers for the reload with this id; none once it is evicted. */
    public static List<Answer> of(CoordinatorState s, String reload) {
        return s.rollout(reload)
                .filter(r -> r.plan().reload().isPresent())
                .map(r -> of(ReloadHistory.of(s, r.plan().cluster()), r))
                .orElse(List.of());
    }

    /** The answers for nodes whose modules differ. {@code reload} is empty if Rota has not loaded them. */
    public static List<Answer> ofDifference(CoordinatorState s, String cluster, String reload) {
        List<Answer> answers = of(s, reload);
        return answers.isEmpty() ? List.of(sameFiles(cluster)) : answers;
    }

    private static List<Answer> of(ReloadHistory history, RolloutState r) {
        Plan plan = r.plan();
        // Otherwise it has reached all its nodes, and one has joined or lost the modules since.
        boolean incomplete = history.open().contains(r.id());
        List<Answer> answers = new ArrayList<>();
        if (sameEverywhere(plan) && (incomplete || !ReloadRollbackPlanner.usedInstalledFiles(plan))) {
            List<String> names = history.unreplaced(r);
            answers.add(new Answer(
                    "complete",
                    "load the modules of " + r.id() + " on every node",
                    "rota reload " + plan.cluster() + " --from " + r.id()
                            + (names.isEmpty() ? "" : " --modules " + String.join(",", names))));
        } else {
            answers.add(sameFiles(plan.cluster()));
        }
        if (incomplete && !RolloutHistory.loaded(r).isEmpty()) {
            answers.add(
                    ReloadRollbackPlanner.obstacle(plan).isEmpty()
                            ? new Answer(
                                    "take-back",
                                    "roll every node back to the modules it ran before " + r.id(),
                                    plan.undoCommand(r.id()))
                            : new Answer(
                                    "take-back",
                                    "load the previous files on every node, from a directory",
                                    sameFiles(plan.cluster()).command()));
        }
        return answers;
    }

    private static Answer sameFiles(String cluster) {
        return new Answer(
                "reload",
                "load the same files on every node, from a directory",
                "rota reload " + cluster + " --from DIRECTORY");
    }

    /** The answers as one line. */
    public static String advice(List<Answer> answers) {
        return answers.stream().map(a -> a.effect() + ": '" + a.command() + "'").collect(Collectors.joining("; or "));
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
