package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the steps that ended without a result. Such a step has a record that is {@link StepRecord#unknown}. A result that arrives later
 * is a second record of the same attempt.
 */
public final class UnknownSteps {
    private UnknownSteps() {}

    /** The report that takes the place of a result. It reads as a failure to versions that do not know its fact. */
    public static StepReport report(String code, String message) {
        return new StepReport(
                Outcome.FAILED, code, message, "", "", 0, 0, 0, new TreeMap<>(Map.of(StepRecord.UNKNOWN, "true")));
    }

    /** The node's steps whose result would still be recorded, newest first: no later step of the node is known to have run. */
    public static List<StepRecord> open(RolloutState s, String node) {
        List<StepRecord> open = new ArrayList<>();
        for (StepRecord r : s.historyOf(node)) {
            if (r.unknown()) {
                open.add(0, r);
            } else if (r.gate().isEmpty()) {
                open.removeIf(earlier -> r.outcome() != Outcome.REFUSED || sameAttempt(earlier, r));
            }
        }
        return open;
    }

    /** The open step with this key. */
    public static Optional<StepRecord> find(RolloutState s, StepKey key) {
        return open(s, key.node()).stream()
                .filter(r -> r.key(s.id()).equals(key))
                .findFirst();
    }

    /** The open step at which the node is stuck. */
    public static Optional<StepRecord> holding(RolloutState s, String node) {
        return open(s, node).stream()
                .filter(r ->
                        s.node(node) instanceof NodeState.Stuck && current(s, r).isPresent())
                .findFirst();
    }

    /** The open migrations at which nodes are stuck. */
    public static List<StepRecord> migrations(RolloutState s) {
        return s.nodes().keySet().stream()
                .flatMap(node -> holding(s, node).stream())
                .filter(r -> r.phase() == Phase.MIGRATE)
                .toList();
    }

    /** The step of a record, if its node is still at that step. */
    public static Optional<PlannedStep> current(RolloutState s, StepRecord r) {
        List<PlannedStep> lane = s.lane(r.node());
        int index = s.node(r.node()).step();
        return r.batch() == s.batch() && index < lane.size()
                ? Optional.of(lane.get(index))
                        .filter(step -> step.phase() == r.phase() && step.back() == r.back() && step.undo() == r.undo())
                : Optional.empty();
    }

    /** Whether a late result has completed the step that the node is at, so that it must not run again. */
    public static boolean completed(RolloutState s, String node) {
        List<StepRecord> steps =
                s.historyOf(node).stream().filter(r -> r.gate().isEmpty()).toList();
        return steps.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> completes(last) && current(s, last).isPresent())
                .filter(last -> steps.stream().anyMatch(r -> r.unknown() && sameAttempt(r, last)))
                .isPresent();
    }

    /**
     * Whether a late result makes another attempt unnecessary. A verification is repeated with its gate, and so is an unverified backup.
     */
    public static boolean completes(StepRecord late) {
        return late.outcome() == Outcome.DONE
                && late.phase() != Phase.VERIFY
                && (late.phase() != Phase.BACKUP || late.backup().isPresent());
    }

    private static boolean sameAttempt(StepRecord a, StepRecord b) {
        return a.phase() == b.phase() && a.attempt() == b.attempt();
    }
}
