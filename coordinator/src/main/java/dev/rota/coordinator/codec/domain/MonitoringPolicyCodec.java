package dev.rota.coordinator.codec.domain;

import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.BlockerPlan;
import dev.rota.coordinator.domain.monitoring.Budget;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import dev.rota.coordinator.domain.monitoring.ProbePlan;
import dev.rota.wire.journal.v1.BlockerPlanRecord;
import dev.rota.wire.journal.v1.KnownRecord;
import dev.rota.wire.journal.v1.MetricGateRecord;
import dev.rota.wire.journal.v1.MetricPolicyRecord;
import dev.rota.wire.journal.v1.OversightRecord;
import dev.rota.wire.journal.v1.ProbePlanRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes a plan's monitoring policy. */
public final class MonitoringPolicyCodec {
    private MonitoringPolicyCodec() {}

    static OversightRecord encode(MonitoringPolicy o) {
        OversightRecord.Builder b =
                OversightRecord.newBuilder().setBlockedLimitMs(o.blockedLimit().toMillis());
        o.probe()
                .ifPresent(p -> b.setProbe(ProbePlanRecord.newBuilder()
                        .setWhat(p.what())
                        .setEveryMs(p.every().toMillis())
                        .setTimeoutMs(p.timeout().toMillis())));
        o.budget().downtime().ifPresent(d -> b.setDowntimeBudgetMs(d.toMillis()));
        o.budget().failedProbes().ifPresent(b::setFailedProbesBudget);
        o.blockers()
                .forEach(x -> b.addBlockers(
                        BlockerPlanRecord.newBuilder().setName(x.name()).setWhat(x.what())));
        o.between().ifPresent(d -> b.setBetweenMs(d.toMillis()));
        o.metrics().ifPresent(m -> b.setMetrics(encode(m)));
        return b.addAllSmokeTests(o.smokeTests())
                .addAllCensus(o.census())
                .setUntested(o.untested())
                .addAllKnown(encodeKnown(o.known()))
                .build();
    }

    static MonitoringPolicy decode(OversightRecord r) {
        return new MonitoringPolicy(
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
                decodeKnown(r.getKnownList()),
                r.hasMetrics() ? Optional.of(decode(r.getMetrics())) : Optional.empty(),
                r.getSmokeTestsList(),
                r.getCensusList(),
                r.getUntested());
    }

    private static MetricPolicyRecord encode(MetricPolicy policy) {
        MetricPolicyRecord.Builder b = MetricPolicyRecord.newBuilder()
                .setPrometheus(policy.prometheus())
                .putAllLabels(policy.labels());
        for (MetricGate g : policy.gates()) {
            MetricGateRecord.Builder gate = b.addGatesBuilder()
                    .setName(g.name())
                    .setQuery(g.query())
                    .setCanariesOnly(g.canariesOnly())
                    .setObserveMs(g.observe().toMillis());
            g.min().ifPresent(gate::setMin);
            g.max().ifPresent(gate::setMax);
            g.baseline().ifPresent(baseline -> {
                baseline.minRatio().ifPresent(gate::setMinRatio);
                baseline.maxRatio().ifPresent(gate::setMaxRatio);
                gate.setTolerance(baseline.tolerance());
            });
        }
        return b.build();
    }

    private static MetricPolicy decode(MetricPolicyRecord r) {
        return new MetricPolicy(
                r.getPrometheus(),
                new TreeMap<>(r.getLabelsMap()),
                r.getGatesList().stream().map(MonitoringPolicyCodec::decode).toList());
    }

    private static MetricGate decode(MetricGateRecord r) {
        MetricGate.Baseline baseline = new MetricGate.Baseline(
                when(r.hasMinRatio(), r.getMinRatio()), when(r.hasMaxRatio(), r.getMaxRatio()), r.getTolerance());
        return new MetricGate(
                r.getName(),
                r.getQuery(),
                r.getCanariesOnly(),
                Duration.ofMillis(r.getObserveMs()),
                when(r.hasMin(), r.getMin()),
                when(r.hasMax(), r.getMax()),
                when(r.hasMinRatio() || r.hasMaxRatio(), baseline));
    }

    private static <T> Optional<T> when(boolean present, T value) {
        return present ? Optional.of(value) : Optional.empty();
    }

    private static ProbePlan decode(ProbePlanRecord p) {
        return new ProbePlan(p.getWhat(), Duration.ofMillis(p.getEveryMs()), Duration.ofMillis(p.getTimeoutMs()));
    }

    public static List<KnownRecord> encodeKnown(List<BaselineProblem> known) {
        return known.stream()
                .map(k -> KnownRecord.newBuilder()
                        .setNode(k.node())
                        .setCode(k.code())
                        .setSentence(k.sentence())
                        .setTest(k.test())
                        .build())
                .toList();
    }

    public static List<BaselineProblem> decodeKnown(List<KnownRecord> known) {
        return known.stream()
                .map(k -> new BaselineProblem(k.getNode(), k.getCode(), k.getSentence(), k.getTest()))
                .toList();
    }
}
