package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.domain.BlockerAnswer;
import dev.rota.coordinator.legacy.domain.ProbeSight;
import dev.rota.coordinator.legacy.domain.ProbeSpan;
import dev.rota.coordinator.legacy.domain.Sight;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.state.Availability;
import dev.rota.coordinator.legacy.state.GateTrace;
import dev.rota.coordinator.legacy.state.Overseen;
import dev.rota.coordinator.legacy.state.ProbeLog;
import dev.rota.wire.journal.v1.AvailabilityRecord;
import dev.rota.wire.journal.v1.GateChangeRecord;
import dev.rota.wire.journal.v1.GateTraceRecord;
import dev.rota.wire.journal.v1.LookedRecord;
import dev.rota.wire.journal.v1.OverseenRecord;
import dev.rota.wire.journal.v1.ProbeLogRecord;
import dev.rota.wire.journal.v1.ProbeSightRecord;
import dev.rota.wire.journal.v1.ProbedRecord;
import dev.rota.wire.journal.v1.RolloutRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public final class OverseenCodec {
    private OverseenCodec() {}

    public static Sight sight(LookedRecord r) {
        ProbeSightRecord p = r.getProbe();
        return new Sight(
                r.hasProbe()
                        ? Optional.of(new ProbeSight(
                                Times.instant(p.getAtUs()),
                                p.getOk(),
                                p.getSaid(),
                                p.hasFailedAtUs() ? Optional.of(Times.instant(p.getFailedAtUs())) : Optional.empty()))
                        : Optional.empty(),
                r.getBlockersList().stream()
                        .map(a -> new BlockerAnswer(a.getName(), a.getBlocks(), a.getSaid()))
                        .toList());
    }

    public static List<ProbeSpan> decode(ProbedRecord r) {
        return r.getSpansList().stream()
                .map(s -> new ProbeSpan(
                        s.getOk(),
                        Times.instant(s.getFirstUs()),
                        Times.instant(s.getLastUs()),
                        s.getCount(),
                        s.getSaid()))
                .toList();
    }

    static Optional<OverseenRecord> encode(Overseen o) {
        if (o.known().isEmpty() && o.probe().total().equals(Availability.none())) {
            return Optional.empty();
        }
        ProbeLog p = o.probe();
        ProbeLogRecord.Builder log = ProbeLogRecord.newBuilder()
                .setWatchedUntilUs(Times.micros(p.watchedUntil()))
                .setDown(p.down())
                .setSaid(p.said())
                .setExcused(p.excused())
                .setTotal(encode(p.total()))
                .setSpentDownUs(micros(p.spent().down()))
                .setSpentFailed(p.spent().failed());
        p.batches().forEach((batch, a) -> log.putBatches(batch, encode(a)));
        return Optional.of(
                OverseenRecord.newBuilder().addAllKnown(o.known()).setProbe(log).build());
    }

    static Overseen decode(RolloutRecord rollout) {
        if (!rollout.hasOverseen()) {
            return Overseen.nothing(Times.instant(rollout.getStartedAtUs()));
        }
        ProbeLogRecord r = rollout.getOverseen().getProbe();
        SortedMap<Integer, Availability> batches = new TreeMap<>();
        r.getBatchesMap().forEach((batch, a) -> batches.put(batch, decode(a)));
        return new Overseen(
                new ProbeLog(
                        Times.instant(r.getWatchedUntilUs()),
                        r.getDown(),
                        r.getSaid(),
                        r.getExcused(),
                        decode(r.getTotal()),
                        batches,
                        new ProbeLog.Spent(duration(r.getSpentDownUs()), r.getSpentFailed())),
                rollout.getOverseen().getKnownList());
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

    static Optional<GateTraceRecord> encode(GateTrace t) {
        if (t.equals(GateTrace.none())) {
            return Optional.empty();
        }
        GateTraceRecord.Builder b = GateTraceRecord.newBuilder().setFlips(t.flips());
        t.changes()
                .forEach(c -> b.addChanges(GateChangeRecord.newBuilder()
                        .setAtUs(Times.micros(c.at()))
                        .addAllProblems(c.problems())));
        t.sickSince().ifPresent(at -> b.setSickSinceUs(Times.micros(at)));
        return Optional.of(b.build());
    }

    static GateTrace decode(GateTraceRecord r) {
        return new GateTrace(
                r.getFlips(),
                r.getChangesList().stream()
                        .map(c -> new GateTrace.Change(Times.instant(c.getAtUs()), c.getProblemsList()))
                        .toList(),
                r.hasSickSinceUs() ? Optional.of(Times.instant(r.getSickSinceUs())) : Optional.empty());
    }

    private static long micros(Duration d) {
        return d.dividedBy(ChronoUnit.MICROS.getDuration());
    }

    private static Duration duration(long micros) {
        return Duration.of(micros, ChronoUnit.MICROS);
    }
}
