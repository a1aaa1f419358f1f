package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the node whose copy is upgraded. */
final class RehearsalNodes {
    private RehearsalNodes() {}

    /**
     * A healthy node that runs the plan's old version, preferably one whose failure blocks the plan, and then the one that backs up
     * the shared data. A node that refused the last rehearsal comes last.
     *
     * @param asked the operator's choice, or empty
     */
    static String choose(Plan plan, String asked, Map<String, NodeObservation> seen, Rehearsals earlier)
            throws Refusal {
        List<String> members = plan.members().stream().map(Plan.Member::node).toList();
        if (!asked.isEmpty() && !members.contains(asked)) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND,
                    RefusalCode.NO_NODE,
                    "the plan has no node '" + asked + "'; its nodes are " + NameLists.text(members));
        }
        List<String> candidates = asked.isEmpty()
                ? Stream.of(
                                RehearsalRules.failure(earlier, plan)
                                        .map(Rehearsal::node)
                                        .filter(members::contains)
                                        .stream(),
                                plan.sharedBackupNode(plan.hops().get(0)).stream(),
                                members.stream())
                        .flatMap(nodes -> nodes)
                        .distinct()
                        .sorted(Comparator.comparing(node -> refusedLast(earlier, plan, node)))
                        .toList()
                : List.of(asked);
        List<String> problems = new ArrayList<>();
        for (String node : candidates) {
            Optional<String> problem = problem(plan, node, seen.get(node));
            if (problem.isEmpty()) {
                return node;
            }
            problems.add(problem.get());
        }
        throw new Refusal(
                Refusal.Kind.REFUSED,
                RefusalCode.NOT_REHEARSABLE,
                "a rehearsal needs a healthy node that runs " + plan.from() + ": " + NameLists.sentences(problems));
    }

    private static boolean refusedLast(Rehearsals earlier, Plan plan, String node) {
        return RehearsalRules.failure(earlier, plan).isEmpty()
                && earlier.of(plan.cluster()).stream()
                        .filter(r -> r.node().equals(node))
                        .findFirst()
                        .filter(r -> r.ended(RehearsalReport.Outcome.REFUSED))
                        .isPresent();
    }

    private static Optional<String> problem(Plan plan, String node, @Nullable NodeObservation seen) {
        if (seen == null) {
            return Optional.of("the agent of " + node + " does not answer");
        }
        if (!seen.version().equals(Optional.of(plan.from()))) {
            return Optional.of(node + seen.version().map(v -> " runs " + v).orElse(" does not report its version"));
        }
        return seen.healthy() ? Optional.empty() : Optional.of(node + " is unhealthy");
    }
}
