package dev.rota.coordinator.rollout.turn;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The smoke tests of a node whose reload was rolled back by its rollout. They are reported, and never stop the rollback. */
public final class TestsAfterUndo {
    private static final String PASSED = "tests.passed";
    private static final String FAILED = "tests.failed";

    private TestsAfterUndo() {}

    /** Whether the node's health gate runs them. */
    public static boolean due(RolloutState s, String node) {
        return s.plan().reload().isPresent()
                && !s.plan().operation().recovers()
                && s.plan().monitoringPolicy().runsSmokeTests()
                && s.rollbacks().containsKey(node);
    }

    /** Adds their result to the record of that gate. */
    public static StepRecord added(RolloutState s, StepRecord gate, Map<String, NodeObservation> view) {
        List<GateProblem> problems =
                SmokeEvaluation.ofReturning(s, gate.node(), view).problems();
        return problems.isEmpty()
                ? gate.withFact(PASSED, "yes")
                : gate.withFact(FAILED, problems.get(0).sentence());
    }

    /** Whether every node that was rolled back has passed them. */
    public static boolean passed(RolloutState s) {
        return s.rollbacks().keySet().stream()
                .allMatch(node ->
                        s.historyOf(node).stream().anyMatch(r -> r.facts().containsKey(PASSED)));
    }

    /** The sentence of the first failure. */
    public static Optional<String> failure(RolloutState s) {
        return s.history().stream()
                .flatMap(r -> Optional.ofNullable(r.facts().get(FAILED)).stream())
                .findFirst();
    }
}
