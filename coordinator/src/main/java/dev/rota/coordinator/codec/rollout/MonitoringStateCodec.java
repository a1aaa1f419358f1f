package dev.rota.coordinator.codec.rollout;

import com.google.protobuf.UnknownFieldSet;
import dev.rota.coordinator.codec.domain.MonitoringPolicyCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.monitoring.BlockerResult;
import dev.rota.coordinator.domain.monitoring.ExternalCheckResults;
import dev.rota.coordinator.domain.monitoring.ProbeResult;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.GateTrace;
import dev.rota.coordinator.rollout.state.MonitoringState;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.ProbePeriod;
import dev.rota.wire.journal.v1.AvailabilityRecord;
import dev.rota.wire.journal.v1.BlockerAnswerRecord;
import dev.rota.wire.journal.v1.GateChangeRecord;
import dev.rota.wire.journal.v1.GateTraceRecord;
import dev.rota.wire.journal.v1.LookedRecord;
import dev.rota.wire.journal.v1.OverseenRecord;
import dev.rota.wire.journal.v1.ProbeLogRecord;
import dev.rota.wire.journal.v1.ProbePeriodRecord;
import dev.rota.wire.journal.v1.ProbeSightRecord;
import dev.rota.wire.journal.v1.ProbeSpanRecord;
import dev.rota.wire.journal.v1.ProbedRecord;
import dev.rota.wire.journal.v1.RolloutRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes external check results and gate traces. */
public final class MonitoringStateCodec {
    private MonitoringStateCodec() {}

    /** Adds the fields of a {@link LookedRecord}. */
    public static void encode(ExternalCheckResults s, UnknownFieldSet.Builder b) {
        s.probe().ifPresent(p -> {
            ProbeSightRecord.Builder probe = ProbeSightRecord.newBuilder()
                    .setAtUs(TimeCodec.micros(p.at()))
                    .setOk(p.ok())
                    .setSaid(p.said());
            p.failedAt().ifPresent(t -> probe.setFailedAtUs(TimeCodec.micros(t)));
            b.addField(
                    LookedRecord.PROBE_FIELD_NUMBER,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(probe.build().toByteString())
                            .build());
        });
        if (!s.blockers().isEmpty()) {
            UnknownFieldSet.Field.Builder answers = UnknownFieldSet.Field.newBuilder();
            s.blockers()
                    .forEach(a -> answers.addLengthDelimited(BlockerAnswerRecord.newBuilder()
                            .setName(a.name())
                            .setBlocks(a.blocks())
                            .setSaid(a.said())
                            .build()
                            .toByteString()));
            b.addField(LookedRecord.BLOCKERS_FIELD_NUMBER, answers.build());
        }
    }

    public static ExternalCheckResults checkResults(LookedRecord r) {
        ProbeSightRecord p = r.getProbe();
        return new ExternalCheckResults(
                r.hasProbe()
                        ? Optional.of(new ProbeResult(
                                TimeCodec.instant(p.getAtUs()),
                                p.getOk(),
                                p.getSaid(),
                                p.hasFailedAtUs()
                                        ? Optional.of(TimeCodec.instant(p.getFailedAtUs()))
                                        : Optional.empty()))
                        : Optional.empty(),
                r.getBlockersList().stream()
                        .map(a -> new BlockerResult(a.getName(), a.getBlocks(), a.getSaid()))
                        .toList());
    }

    public static ProbedRecord encode(List<ProbeSpan> spans) {
        ProbedRecord.Builder b = ProbedRecord.newBuilder();
        spans.forEach(s -> b.addSpans(ProbeSpanRecord.newBuilder()
                .setOk(s.ok())
                .setFirstUs(TimeCodec.micros(s.first()))
                .setLastUs(TimeCodec.micros(s.last()))
                .setCount(s.count())
                .setSaid(s.said())));
        return b.build();
    }

    public static List<ProbeSpan> decode(ProbedRecord r) {
        return r.getSpansList().stream()
                .map(s -> new ProbeSpan(
                        s.getOk(),
                        TimeCodec.instant(s.getFirstUs()),
                        TimeCodec.instant(s.getLastUs()),
                        s.getCount(),
                        s.getSaid()))
                .toList();
    }

    /** Empty if nothing was observed. */
    static Optional<OverseenRecord> encode(MonitoringState o) {
        if (o.known().isEmpty() && o.probe().total().equals(Availability.none())) {
            return Optional.empty();
        }
        ProbeLog p = o.probe();
        ProbeLogRecord.Builder log = ProbeLogRecord.newBuilder()
                .setWatchedUntilUs(TimeCodec.micros(p.watchedUntil()))
                .setDown(p.down())
                .setSaid(p.said())
                .setExcused(p.excused())
                .setTotal(encode(p.total()))
                .setSpentDownUs(micros(p.spent().down()))
                .setSpentFailed(p.spent().failed());
        p.batches().forEach((batch, a) -> log.putBatches(batch, encode(a)));
        p.periods()
                .forEach(x -> log.addPeriods(ProbePeriodRecord.newBuilder()
                        .setUnwatched(x.kind() == ProbePeriod.Kind.UNWATCHED)
                        .setFromUs(TimeCodec.micros(x.from()))
                        .setToUs(TimeCodec.micros(x.to()))));
        return Optional.of(OverseenRecord.newBuilder()
                .addAllKnown(MonitoringPolicyCodec.encodeKnown(o.known()))
                .setProbe(log)
                .build());
    }

    static MonitoringState decode(RolloutRecord rollout) {
        if (!rollout.hasOverseen()) {
            return MonitoringState.nothing(TimeCodec.instant(rollout.getStartedAtUs()));
        }
        ProbeLogRecord r = rollout.getOverseen().getProbe();
        SortedMap<Integer, Availability> batches = new TreeMap<>();
        r.getBatchesMap().forEach((batch, a) -> batches.put(batch, decode(a)));
        return new MonitoringState(
                new ProbeLog(
                        TimeCodec.instant(r.getWatchedUntilUs()),
                        r.getDown(),
                        r.getSaid(),
                        r.getExcused(),
                        decode(r.getTotal()),
                        batches,
                        new ProbeLog.Spent(duration(r.getSpentDownUs()), r.getSpentFailed()),
                        r.getPeriodsList().stream()
                                .map(MonitoringStateCodec::decode)
                                .toList()),
                MonitoringPolicyCodec.decodeKnown(rollout.getOverseen().getKnownList()));
    }

    private static ProbePeriod decode(ProbePeriodRecord r) {
        return new ProbePeriod(
                r.getUnwatched() ? ProbePeriod.Kind.UNWATCHED : ProbePeriod.Kind.UNAVAILABLE,
                TimeCodec.instant(r.getFromUs()),
                TimeCodec.instant(r.getToUs()));
    }

    private static AvailabilityRecord encode(Availability a) {
        return AvailabilityRecord.newBuilder()
                .setProbes(a.probes())
                .setFailed(a.failed())
                .setDownUs(micros(a.down()))
                .setLongestUs(micros(a.longest()))
                .setCurrentUs(micros(a.current()))
                .setOutages(a.outages())
                .setUnwatchedUs(micros(a.unwatched()))
                .setHoles(a.holes())
                .build();
    }

    private static Availability decode(AvailabilityRecord r) {
        return new Availability(
                r.getProbes(),
                r.getFailed(),
                duration(r.getDownUs()),
                duration(r.getLongestUs()),
                duration(r.getCurrentUs()),
                r.getOutages(),
                duration(r.getUnwatchedUs()),
                r.getHoles());
    }

    /** Empty for a gate that was never evaluated. */
    static Optional<GateTraceRecord> encode(GateTrace t) {
        if (t.equals(GateTrace.none())) {
            return Optional.empty();
        }
        GateTraceRecord.Builder b = GateTraceRecord.newBuilder().setFlips(t.flips());
        t.changes()
                .forEach(c -> b.addChanges(GateChangeRecord.newBuilder()
                        .setAtUs(TimeCodec.micros(c.at()))
                        .addAllProblems(c.problems())));
        t.sickSince().ifPresent(at -> b.setSickSinceUs(TimeCodec.micros(at)));
        return Optional.of(b.build());
    }

    static GateTrace decode(GateTraceRecord r) {
        return new GateTrace(
                r.getFlips(),
                r.getChangesList().stream()
                        .map(c -> new GateTrace.Change(TimeCodec.instant(c.getAtUs()), c.getProblemsList()))
                        .toList(),
                r.hasSickSinceUs() ? Optional.of(TimeCodec.instant(r.getSickSinceUs())) : Optional.empty());
    }

    private static long micros(Duration d) {
        return d.dividedBy(ChronoUnit.MICROS.getDuration());
    }

    private static Duration duration(long micros) {
        return Duration.of(micros, ChronoUnit.MICROS);
    }
}
