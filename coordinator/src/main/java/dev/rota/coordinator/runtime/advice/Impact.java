package dev.rota.coordinator.runtime.advice;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whether users are affected by a cluster's trouble.
 *
 * @param failingNodes those that are in service and fail their smoke tests
 */
public record Impact(Service service, String sentence, List<String> failingNodes) {
    /** The state of the service as a whole. */
    public enum Service implements Labelled {
        SERVING,
        DEGRADED,
        DOWN,
        UNKNOWN
    }

    static Impact of(Situation s) {
        String nodes = nodes(s);
        List<String> failing = s.failingSmokeTests();
        if (s.survey().probeFailure().isPresent()) {
            return new Impact(
                    Service.DOWN,
                    "the service is down: " + nodes + ", and the outside probe fails ("
                            + s.survey().probeFailure().get() + ")",
                    failing);
        }
        // A node that only the record has as out of service may have been returned manually.
        boolean allSeenFailing = s.nodes().allMatch(node -> s.seen(node).isPresent() && !s.healthy(node));
        if (allSeenFailing || s.has(DiagnosticCode.QUORUM_LOST)) {
            return new Impact(Service.DOWN, "the service is down: " + nodes, failing);
        }
        if (s.nodes().noneMatch(s::inService)) {
            return new Impact(Service.UNKNOWN, "it is not known whether users are affected: " + nodes, failing);
        }
        if (!failing.isEmpty() || groupIsDown(s) || s.has(HoldCode.MEMBERS_DISAGREE)) {
            return new Impact(Service.DEGRADED, "users may be affected: " + nodes, failing);
        }
        return new Impact(
                s.allInService() ? Service.SERVING : Service.DEGRADED, "the service is up: " + nodes, failing);
    }

    private static String nodes(Situation s) {
        List<String> failing = s.failingSmokeTests();
        List<String> silent = s.nodes().filter(node -> s.seen(node).isEmpty()).toList();
        List<String> untested =
                s.nodes().filter(node -> s.works(node) && hasOpenTest(s, node)).toList();
        return s.nodes().filter(s::inService).count() + " of "
                + s.cluster().nodes().size() + " nodes in service"
                + (failing.isEmpty() ? "" : ", smoke tests fail on " + NameLists.text(failing))
                + (untested.isEmpty() ? "" : ", smoke tests have no result on " + NameLists.text(untested))
                + (silent.isEmpty() ? "" : ", no answer from " + NameLists.text(silent));
    }

    private static boolean hasOpenTest(Situation s, String node) {
        return s.seen(node).flatMap(NodeObservation::smoke).stream()
                .flatMap(smoke -> smoke.failures().keySet().stream())
                .anyMatch(SmokeReport::inconclusive);
    }

    /** Whether a role or a shard has no node in service. */
    private static boolean groupIsDown(Situation s) {
        return s.survey().nodes().values().stream()
                .collect(Collectors.groupingBy(NodeObservation::group))
                .values()
                .stream()
                .anyMatch(group -> group.stream().noneMatch(seen -> s.inService(seen.node())));
    }
}
