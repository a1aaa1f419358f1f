package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.plan.BlockerPlan;
import dev.rota.coordinator.legacy.plan.Budget;
import dev.rota.coordinator.legacy.plan.Oversight;
import dev.rota.coordinator.legacy.plan.ProbePlan;
import dev.rota.wire.journal.v1.OversightRecord;
import dev.rota.wire.journal.v1.ProbePlanRecord;
import java.time.Duration;
import java.util.Optional;

public final class OversightCodec {
    private OversightCodec() {}

    static Oversight decode(OversightRecord r) {
        return new Oversight(
                r.hasProbe() ? Optional.of(decode(r.getProbe())) : Optional.empty(),
                new Budget(
                        r.hasDowntimeBudgetMs()
                                ? Optional.of(Duration.ofMillis(r.getDowntimeBudgetMs()))
                                : Optional.empty(),
                        r.hasFailedProbesBudget() ? Optional.of(r.getFailedProbesBudget()) : Optional.empty()),
                r.getBlockersList().stream()
                        .map(b -> new BlockerPlan(b.getName(), b.getWhat()))
                        .toList(),
                Duration.ofMillis(r.getBlockedLimitMs()),
                r.hasBetweenMs() ? Optional.of(Duration.ofMillis(r.getBetweenMs())) : Optional.empty());
    }

    private static ProbePlan decode(ProbePlanRecord p) {
        return new ProbePlan(p.getWhat(), Duration.ofMillis(p.getEveryMs()), Duration.ofMillis(p.getTimeoutMs()));
    }
}
