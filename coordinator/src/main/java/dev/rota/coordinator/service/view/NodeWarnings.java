package dev.rota.coordinator.service.view;

import static dev.rota.coordinator.service.view.ExplanationViews.answer;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import java.util.List;
import java.util.Optional;

/**
 * Explains a problem on a node that may still be serving: pending compensations first, then smoke tests, then drift, then modules.
 *
 * @param evidence at least one sentence
 */
record NodeWarnings(String code, String cause, List<String> evidence, List<Answer> answers) {
    /** The warnings for a node; empty if there are none. */
    static Optional<NodeWarnings> of(CoordinatorState s, String cluster, String node) {
        List<String> left = s.clusterFacts().leftOver(cluster).stream()
                .filter(c -> c.node().equals(node))
                .map(Compensation::sentence)
                .toList();
        if (!left.isEmpty()) {
            return Optional.of(new NodeWarnings(
                    RefusalCode.LEFT_OVER.name(),
                    "a rollout left changes on " + node + " that must be undone",
                    left,
                    List.of(answer("doctor", "list the leftovers and how to undo them", "rota doctor " + cluster))));
        }
        Optional<SmokeAlarmText> failing = s.registry()
                .smokeAlarms(cluster)
                .of(node)
                .reduce((earlier, later) -> later)
                .map(alarm -> new SmokeAlarmText(s, cluster, List.of(alarm)));
        if (failing.isPresent()) {
            return failing.map(text -> new NodeWarnings(
                    HoldCode.SMOKE_FAILED.name(),
                    node + " keeps failing a smoke test",
                    List.of(text.sentence()),
                    List.of(answer("doctor", "run the tests again", "rota doctor " + cluster))));
        }
        return Optional.ofNullable(s.clusterFacts().recorded().get(node))
                .map(RecordedNode::drift)
                .filter(drift -> !drift.isEmpty())
                .map(drift -> new NodeWarnings(
                        RefusalCode.DRIFT.name(),
                        node + " differs from its recorded state",
                        drift,
                        List.of(answer(
                                "accept",
                                "record the node's current state as expected",
                                "rota nodes accept " + node + " --reason TEXT"))));
    }

    /** Adds the warnings to the node's explanation. */
    Explanation.Builder explain(Explanation.Builder b) {
        return b.setCode(code)
                .mergeFrom(RolloutViews.waitingFor(Awaited.operator(cause)))
                .addAllEvidence(evidence)
                .addAllAnswers(answers);
    }
}
