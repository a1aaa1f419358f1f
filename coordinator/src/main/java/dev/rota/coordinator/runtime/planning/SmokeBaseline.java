package dev.rota.coordinator.runtime.planning;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.MemberDifferences;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Gives plans their smoke gates, and rollouts the failures that do not count against them. */
final class SmokeBaseline {
    private static final int MAX_NAMES = 64;

    private SmokeBaseline() {}

    /** Adds the tests that a survey has found. */
    static Plan planned(Plan made, Map<String, NodeObservation> survey, Optional<RolloutState> origin) {
        List<String> tests = survey.values().stream()
                .flatMap(o -> o.smoke().stream())
                .flatMap(report -> report.tests().stream())
                .distinct()
                .limit(MAX_NAMES)
                .toList();
        Plan plan = withCensus(made, survey, origin);
        if (tests.isEmpty() && !plan.monitoringPolicy().takesCensus()) {
            return plan;
        }
        return plan.withOversight(plan.monitoringPolicy().withSmokeTests(tests, failures(plan, survey, origin)));
    }

    /** A query that failed may work by the time of the turn, and the nodes of a rollback may all be down. */
    private static Plan withCensus(Plan plan, Map<String, NodeObservation> survey, Optional<RolloutState> origin) {
        Stream<String> surveyed = survey.values().stream()
                .flatMap(o -> Stream.concat(
                        o.census().keySet().stream(), o.smoke().stream().flatMap(SmokeReport::failedCensus)));
        List<String> titles = Stream.concat(
                        surveyed, origin.stream().flatMap(r -> r.plan().monitoringPolicy().census().stream()))
                .distinct()
                .limit(MAX_NAMES)
                .toList();
        if (titles.isEmpty() || plan.operation().onlyCompensates()) {
            return plan;
        }
        return plan.withOversight(plan.monitoringPolicy().withCensus(titles))
                .withWarnings(
                        plan.operation().recovers() ? List.of() : new MemberDifferences(survey.values()).warnings());
    }

    /**
     * The failures with which a plan's rollout begins.
     *
     * @param origin the rollout that it rolls back or finalizes; what that one broke is not excused
     */
    static List<BaselineProblem> of(Plan plan, Map<String, NodeObservation> survey, Optional<RolloutState> origin) {
        return plan.monitoringPolicy().runsSmokeTests() ? failures(plan, survey, origin) : List.of();
    }

    static List<BaselineProblem> failures(
            Plan plan, Map<String, NodeObservation> survey, Optional<RolloutState> origin) {
        Predicate<BaselineProblem> excused = origin.filter(
                        r -> r.plan().monitoringPolicy().runsSmokeTests())
                .map(SmokeEvaluation::tolerated)
                .orElse(any -> true);
        return survey.values().stream()
                .flatMap(o -> BaselineProblem.smoke(o).stream())
                .filter(excused)
                .filter(failure -> !curedByRejoin(plan, survey, failure))
                .toList();
    }

    /** A node that gets the data of the others must then pass every test that they pass. */
    private static boolean curedByRejoin(Plan plan, Map<String, NodeObservation> survey, BaselineProblem failure) {
        List<String> joining = plan.rejoins() ? plan.hops().get(0).detached() : List.of();
        return joining.contains(failure.node())
                && survey.values().stream()
                        .filter(o -> !joining.contains(o.node()))
                        .flatMap(o -> BaselineProblem.smoke(o).stream())
                        .noneMatch(other -> other.test().equals(failure.test()));
    }
}
