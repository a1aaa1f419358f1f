package dev.rota.coordinator.service.view;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Explanation;
import java.util.List;
import java.util.Optional;

/**
 * Explains a problem on a node that may still be serving: pending compensations first, then drift, then modules.
 *
 * @param evidence at least one sentence
 */
record NodeWarnings(String code, String waitingFor, List<String> evidence, List<Answer> answers) {
    /** Of the node; empty when there are none. */
    static Optional<NodeWarnings> of(CoordinatorState s, String cluster, String node) {
        List<String> left = s.clusterFacts().leftOver(cluster).stream()
                .filter(c -> c.node().equals(node))
                .map(Compensation::sentence)
                .toList();
        if (!left.isEmpty()) {
            return Optional.of(new NodeWarnings(
                    RefusalCode.LEFT_OVER.name(),
                    "a person: what a rollout has left over on " + node + " is to be undone",
                    left,
                    List.of(answer(
                            "doctor", "shows what is left over and what to do about it", "rota doctor " + cluster))));
        }
        return Optional.ofNullable(s.clusterFacts().recorded().get(node))
                .map(RecordedNode::drift)
                .filter(drift -> !drift.isEmpty())
                .map(drift -> new NodeWarnings(
                        RefusalCode.DRIFT.name(),
                        "a person: " + node + " is not what was recorded",
                        drift,
                        List.of(answer(
                                "accept",
                                "takes what it runs for what it should run",
                                "rota nodes accept " + node + " --reason TEXT"))));
    }

    /** Puts them into an explanation of the node. */
    Explanation.Builder explain(Explanation.Builder b) {
        return b.setCode(code)
                .setWaitingFor(waitingFor)
                .addAllEvidence(evidence)
                .addAllAnswers(answers);
    }

    private static Answer answer(String name, String effect, String command) {
        return Answer.newBuilder()
                .setName(name)
                .setEffect(effect)
                .setCommand(command)
                .build();
    }
}
