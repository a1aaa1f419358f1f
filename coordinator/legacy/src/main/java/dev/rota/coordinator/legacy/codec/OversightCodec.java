package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.plan.BlockerPlan;
import dev.rota.coordinator.legacy.plan.Budget;
import dev.rota.coordinator.legacy.plan.Known;
import dev.rota.coordinator.legacy.plan.Oversight;
import dev.rota.coordinator.legacy.plan.ProbePlan;
import dev.rota.wire.journal.v1.KnownRecord;
import dev.rota.wire.journal.v1.OversightRecord;
import dev.rota.wire.journal.v1.ProbePlanRecord;
import java.time.Duration;
import java.util.List;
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
                r.hasBetweenMs() ? Optional.of(Duration.ofMillis(r.getBetweenMs())) : Optional.empty(),
                decodeKnown(r.getKnownList()));
    }

    private static ProbePlan decode(ProbePlanRecord p) {
        return new ProbePlan(p.getWhat(), Duration.ofMillis(p.getEveryMs()), Duration.ofMillis(p.getTimeoutMs()));
    }

    public static List<KnownRecord> encodeKnown(List<Known> known) {
        return known.stream()
                .map(k -> KnownRecord.newBuilder()
                        .setNode(k.node())
                        .setCode(k.code())
                        .setSentence(k.sentence())
                        .build())
                .toList();
    }

    public static List<Known> decodeKnown(List<KnownRecord> known) {
        return known.stream()
                .map(k -> new Known(k.getNode(), k.getCode(), k.getSentence()))
                .toList();
    }
}
