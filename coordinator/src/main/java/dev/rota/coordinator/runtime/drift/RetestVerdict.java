package dev.rota.coordinator.runtime.drift;

import com.google.common.collect.Maps;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.domain.monitoring.SmokeAlarms;
import dev.rota.coordinator.history.ClusterActivity.Change;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.NewErrors;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads one run of a cluster's smoke tests against its alarms.
 *
 * @param change the cluster's last change, however old
 */
record RetestVerdict(Map<String, NodeObservation> view, SmokeAlarms alarms, Optional<Change> change, Instant now) {
    /** A failure that has no alarm yet. */
    record Failure(String title, String test, String cause) {}

    /** None if the node could not be judged. */
    List<Failure> newFailures(String node) {
        Optional<Change> recent = change.filter(c -> c.recent(now));
        // Long after a change, a node that is not healthy may be in an operator's maintenance, and is reported as not
        // serving.
        Optional<SmokeReport> judged = report(node, recent.isEmpty());
        if (judged.isEmpty() || alarms.full()) {
            return List.of();
        }
        SmokeReport report = judged.get();
        SortedMap<String, String> causes = new TreeMap<>(report.failures());
        causes.keySet().removeIf(test -> SmokeReport.inconclusive(test) && !SmokeReport.timedOut(test));
        if (recent.isEmpty()) {
            causes.keySet().removeIf(SmokeReport::comparesWithLastTurn);
        } else if (report.errors().stream().anyMatch(error -> !error.rollout().isEmpty())) {
            // Only untouched nodes matter for the comparison, and finding them one by one is slow in a large cluster.
            Set<String> changed = recent.get().nodes();
            Map<String, NodeObservation> compared =
                    Maps.filterKeys(view, other -> other.equals(node) || !changed.contains(other));
            NewErrors.of(recent.get().rollout(), compared, node)
                    .forEach(error -> causes.put(error.test(), error.sentence()));
        }
        return causes.entrySet().stream()
                .map(e -> new Failure(report.title(e.getKey()), e.getKey(), e.getValue()))
                .filter(failure -> alarms.of(node).noneMatch(alarm -> covers(alarm, failure)))
                .toList();
    }

    private static boolean covers(SmokeAlarm alarm, Failure failure) {
        return SmokeReport.timedOut(failure.test())
                ? alarm.title().equals(failure.title())
                : alarm.test().equals(failure.test());
    }

    /** Whether a node's failure is proven to be gone. A test that now fails in another way has not recovered. */
    boolean recovered(String node, SmokeAlarm alarm) {
        return report(node, true).filter(report -> report.hasNo(alarm.test())).isPresent()
                && newFailures(node).stream().noneMatch(other -> other.title().equals(alarm.title()));
    }

    private Optional<SmokeReport> report(String node, boolean onlyIfHealthy) {
        return Optional.ofNullable(view.get(node))
                .filter(o -> onlyIfHealthy ? o.healthy() : o.answers())
                .flatMap(NodeObservation::smoke);
    }

    /** The alarm for a failure. It names the change only if that came shortly before, and its rollout saw the test pass. */
    SmokeAlarm alarm(String node, Failure failure, Instant since) {
        BaselineProblem problem = new BaselineProblem(node, BaselineProblem.SMOKE_FAILED, "", failure.test());
        boolean logged = failure.test().startsWith(SmokeReport.LOGGED_ERROR);
        String suspect = change.filter(c -> c.recent(since))
                .map(Change::rollout)
                .filter(r -> logged || r.plan().monitoringPolicy().smokeTests().contains(failure.title()))
                .filter(r -> !SmokeEvaluation.tolerated(r).test(problem))
                .map(RolloutState::id)
                .orElse("");
        return new SmokeAlarm(
                failure.title(), failure.test(), new TreeSet<>(List.of(node)), failure.cause(), since, suspect);
    }
}
