package dev.rota.summary;

import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * What one metric gate measured for one node.
 *
 * @param skippedBy who accepted its failure; empty if nobody did
 */
public record MetricOutcome(String node, String gate, boolean passed, String skippedBy, String value) {
    private static final String VALUE = "metric.";

    /** The outcomes of all gates that have ended, by node. */
    public static List<MetricOutcome> of(Rollout rollout) {
        List<MetricOutcome> all = new ArrayList<>();
        for (NodeProgress node : rollout.getNodesList()) {
            for (StepRecord gate : node.getGatesList()) {
                new TreeMap<>(gate.getFactsMap()).forEach((fact, value) -> {
                    if (fact.startsWith(VALUE)) {
                        String name = fact.substring(VALUE.length());
                        boolean passed =
                                gate.getFactsOrDefault("result." + name, "").equals("passed");
                        all.add(new MetricOutcome(
                                node.getNode(),
                                name,
                                passed,
                                passed ? "" : gate.getFactsOrDefault("skipped", ""),
                                value));
                    }
                });
            }
        }
        return all;
    }

    /** Such as {@code passed} or {@code failed, skipped by ada}. */
    public String result() {
        return passed ? "passed" : "failed" + (skippedBy.isEmpty() ? "" : ", skipped by " + skippedBy);
    }

    Section.Emphasis emphasis() {
        Section.Emphasis ofFailure = skippedBy.isEmpty() ? Section.Emphasis.BAD : Section.Emphasis.WARN;
        return passed ? Section.Emphasis.PLAIN : ofFailure;
    }
}
