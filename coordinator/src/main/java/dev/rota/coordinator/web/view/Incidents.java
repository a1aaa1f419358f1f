package dev.rota.coordinator.web.view;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.StepRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What went wrong in a rollout, which its final state does not show. */
public final class Incidents {
    private Incidents() {}

    /** The steps and gates that did not succeed, even if a retry did; empty if there is none. */
    public static String failures(Rollout rollout) {
        List<String> failures = new ArrayList<>();
        for (NodeProgress node : rollout.getNodesList()) {
            Stream.concat(
                            node.getStepsList().stream()
                                    .filter(Incidents::failed)
                                    .map(step -> Timeline.name(step) + " " + step.getOutcome()),
                            node.getGatesList().stream()
                                    .filter(Incidents::failed)
                                    .map(gate -> gate.getMessage() + " gate " + gate.getOutcome()
                                            + (gate.containsFacts("skipped")
                                                    ? " and was skipped by " + gate.getFactsOrThrow("skipped")
                                                    : "")))
                    .forEach(failure -> failures.add(node.getNode() + ": " + failure));
        }
        return failures.isEmpty() ? "" : NameLists.sentences(failures);
    }

    private static boolean failed(StepRecord step) {
        return !step.getOutcome().equals("done") && !step.getOutcome().equals("running");
    }
}
