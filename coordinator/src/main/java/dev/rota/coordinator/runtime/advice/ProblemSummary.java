package dev.rota.coordinator.runtime.advice;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.turn.CensusResult;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.doctor.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Says in a few sentences what is wrong, with at most one for each node. */
final class ProblemSummary {
    private static final int MAX_PROBLEMS = 4;

    private ProblemSummary() {}

    static List<String> of(Situation s) {
        Map<String, String> bySubject = new LinkedHashMap<>();
        s.active().ifPresent(r -> {
            WaitExplanation why = s.why().orElseThrow();
            bySubject.put(
                    why.node().orElse(r.id()),
                    "rollout " + r.id() + " is " + why.state()
                            + (r.status().waitsSince().isPresent() ? ": " : " and waits for ")
                            + why.awaited().text());
        });
        for (Finding finding : findings(s)) {
            String subject = finding.node().isEmpty() ? finding.code() : finding.node();
            // That a node is stopped says more than that it was drained before.
            if (finding.code().equals(DiagnosticCode.STOPPED.name()) || !bySubject.containsKey(subject)) {
                bySubject.put(subject, finding.sentence());
            }
        }
        List<String> lines =
                new ArrayList<>(bySubject.values().stream().limit(MAX_PROBLEMS).toList());
        if (bySubject.size() > MAX_PROBLEMS) {
            lines.add("'rota doctor " + s.name() + "' lists more");
        }
        return lines;
    }

    /** In a partition every node has drifted, and that adds nothing. The active rollout has its own sentence. */
    private static List<Finding> findings(Situation s) {
        boolean apart = s.has(HoldCode.MEMBERS_DISAGREE);
        return s.assessment().trouble().stream()
                .filter(finding ->
                        s.active().filter(r -> r.id().equals(finding.rollout())).isEmpty())
                .filter(finding -> !apart || !finding.is(RefusalCode.DRIFT))
                .toList();
    }

    /** What the last rollout has lost and nobody has brought back or accepted. No remedy can, except a restore. The upkeep follows. */
    static List<String> warnings(Situation s) {
        Stream<String> losses = s.idle().last(s.name()).filter(r -> s.active().isEmpty()).stream()
                .flatMap(r -> CensusResult.stillMissing(r, s.survey().nodes()).stream()
                        .map(loss -> "since rollout " + r.id() + ": " + loss));
        return Stream.concat(losses, s.assessment().upkeep().stream().map(Finding::sentence))
                .toList();
    }
}
