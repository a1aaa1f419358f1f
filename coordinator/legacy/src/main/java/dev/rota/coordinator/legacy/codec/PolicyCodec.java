package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.plan.FailurePolicy;
import dev.rota.coordinator.legacy.plan.Oversight;
import dev.rota.coordinator.legacy.plan.Policy;
import dev.rota.wire.journal.v1.FailurePolicyRecord;
import dev.rota.wire.journal.v1.PolicyRecord;
import java.time.Duration;
import java.util.Optional;

public final class PolicyCodec {
    private PolicyCodec() {}

    public static Policy decode(PolicyRecord r) {
        return new Policy(
                r.hasFailure() ? decode(r.getFailure()) : FailurePolicy.DEFAULT,
                r.hasOversight() ? OversightCodec.decode(r.getOversight()) : Oversight.none(),
                r.getTurns().getPausesBeforeList(),
                r.hasBinding() ? Optional.of(CalendarCodec.decode(r.getBinding())) : Optional.empty());
    }

    private static FailurePolicy decode(FailurePolicyRecord r) {
        return new FailurePolicy(
                r.getRetries(),
                Duration.ofMillis(r.getBackoffMs()),
                FailurePolicy.Then.of(r.getThen())
                        .orElseThrow(() -> PlanCodec.unknown("answer to a failure", r.getThen())));
    }
}
