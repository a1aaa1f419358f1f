package dev.rota.coordinator.rollout.turn;

import dev.rota.coordinator.domain.inventory.LoggedError;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the errors that began with a node's turn, keep recurring, and are absent from the logs of the untouched nodes. */
public final class NewErrors {

    private NewErrors() {}

    public static List<BaselineProblem> of(RolloutState s, Map<String, NodeObservation> view, String node) {
        // A restore changes no code, and on an empty host the product's usual errors are all new.
        if (s.plan().operation() instanceof Operation.Restore && PlanBasis.takenForStopped(s.plan(), node)) {
            return List.of();
        }
        Set<String> elsewhere = view.values().stream()
                .filter(o -> !o.node().equals(node) && !s.changed(o.node()))
                .flatMap(NewErrors::errors)
                .map(LoggedError::kind)
                .collect(Collectors.toCollection(TreeSet::new));
        Predicate<BaselineProblem> accepted = SmokeEvaluation.tolerated(s);
        return Stream.ofNullable(view.get(node))
                .flatMap(NewErrors::errors)
                .filter(error -> error.rollout().equals(s.id()) && !elsewhere.contains(error.kind()))
                .map(error -> new BaselineProblem(
                        node,
                        BaselineProblem.SMOKE_FAILED,
                        node + " logs an error that began with its turn: " + error.text(),
                        SmokeReport.LOGGED_ERROR + error.kind()))
                .filter(accepted.negate())
                .toList();
    }

    private static Stream<LoggedError> errors(NodeObservation o) {
        return o.smoke().stream().flatMap(report -> report.errors().stream());
    }
}
