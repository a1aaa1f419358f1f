package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.domain.StepReport;
import dev.rota.coordinator.legacy.domain.StepReport.Outcome;
import dev.rota.wire.journal.v1.StepReportedRecord;
import java.util.Arrays;

public final class StepCodec {
    private StepCodec() {}

    public static StepReport decode(StepReportedRecord r) {
        return new StepReport(
                outcome(r.getOutcome()),
                r.getCode(),
                r.getMessage(),
                r.getFailedAction(),
                r.getOutputTail(),
                r.getTookMs(),
                r.getCommandMs(),
                r.getWaitMs(),
                ObservationCodec.sorted(r.getFactsMap()));
    }

    static Outcome outcome(String label) {
        return Arrays.stream(Outcome.values())
                .filter(o -> o.label().equals(label))
                .findFirst()
                .orElseThrow(() -> PlanCodec.unknown("outcome", label));
    }
}
