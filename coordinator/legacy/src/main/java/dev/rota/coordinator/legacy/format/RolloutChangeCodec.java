package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.RolloutCodec;
import dev.rota.coordinator.legacy.domain.Compensation;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.state.Availability;
import dev.rota.coordinator.legacy.state.Facts;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.Overseen;
import dev.rota.coordinator.legacy.state.ProbeLog;
import dev.rota.coordinator.legacy.state.StepRecord;
import dev.rota.coordinator.legacy.state.Turnback;
import dev.rota.wire.journal.v1.RolloutChangeRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BinaryOperator;

final class RolloutChangeCodec {
    private RolloutChangeCodec() {}

    static RolloutChangeRecord created(RolloutState rollout) {
        return RolloutChangeRecord.newBuilder()
                .setPlanId(rollout.plan().id())
                .setPut(RolloutCodec.encode(rollout, 0))
                .build();
    }

    static RolloutChangeRecord diff(RolloutState before, RolloutState after) {
        RolloutChangeRecord.Builder b = RolloutChangeRecord.newBuilder();
        RolloutState put = with(
                after,
                Deltas.diff(before.nodes(), after.nodes(), b::addRemovedNodes),
                combine(after.facts(), before.facts(), Deltas::onlyIn),
                Deltas.diff(before.attempts(), after.attempts(), b::addRemovedAttempts),
                Deltas.inserted(before.history(), after.history(), b.getHistoryBuilder()),
                Deltas.diff(before.back(), after.back(), b::addRemovedBack),
                Deltas.inserted(before.compensations(), after.compensations(), b.getCompensationsBuilder()),
                Deltas.diff(batches(before), batches(after), b::addRemovedProbeBatches));
        return b.setPut(RolloutCodec.encode(put, 0))
                .setRemovedFacts(RolloutCodec.encode(combine(before.facts(), after.facts(), Deltas::onlyIn)))
                .build();
    }

    private static SortedMap<Integer, Availability> batches(RolloutState s) {
        return s.overseen().probe().batches();
    }

    private static Facts combine(Facts a, Facts b, BinaryOperator<SortedSet<String>> op) {
        return new Facts(
                op.apply(a.outOfService(), b.outOfService()),
                op.apply(a.left(), b.left()),
                op.apply(a.down(), b.down()),
                op.apply(a.backedUp(), b.backedUp()),
                op.apply(a.verified(), b.verified()),
                op.apply(a.upgraded(), b.upgraded()),
                op.apply(a.confirmed(), b.confirmed()));
    }

    private static RolloutState with(
            RolloutState s,
            SortedMap<String, NodeState> nodes,
            Facts facts,
            SortedMap<String, Integer> attempts,
            List<StepRecord> history,
            SortedMap<String, Turnback> back,
            List<Compensation> compensations,
            SortedMap<Integer, Availability> batches) {
        ProbeLog p = s.overseen().probe();
        ProbeLog probe = new ProbeLog(p.watchedUntil(), p.down(), p.said(), p.excused(), p.total(), batches, p.spent());
        return new RolloutState(
                s.id(),
                s.plan(),
                s.startedBy(),
                s.startedAt(),
                s.revision(),
                s.status(),
                s.batch(),
                nodes,
                facts,
                attempts,
                history,
                s.mixedSince(),
                s.waited(),
                s.added(),
                back,
                s.skipped(),
                compensations,
                new Overseen(probe, s.overseen().known()),
                s.admission(),
                s.closing());
    }
}
