package dev.rota.coordinator.codec;

import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Plan;
import dev.rota.coordinator.rollout.Availability;
import dev.rota.coordinator.rollout.CoordinatorState;
import dev.rota.coordinator.rollout.Facts;
import dev.rota.coordinator.rollout.Frozen;
import dev.rota.coordinator.rollout.NodeState;
import dev.rota.coordinator.rollout.Overseen;
import dev.rota.coordinator.rollout.ProbeLog;
import dev.rota.coordinator.rollout.RolloutState;
import dev.rota.coordinator.rollout.StepRecord;
import dev.rota.coordinator.rollout.Turnback;
import dev.rota.wire.journal.v1.RolloutChangeRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BinaryOperator;

/** Encodes and applies the difference between two states of a rollout. Parts that grow with the cluster are stored as deltas. */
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

    static RolloutState apply(CoordinatorState state, RolloutChangeRecord change) {
        String id = change.getPut().getId();
        if (!change.getPlanId().isEmpty()) {
            Plan plan = state.plans().get(change.getPlanId());
            if (plan == null || state.rollouts().containsKey(id)) {
                throw new IllegalArgumentException(
                        "it creates rollout " + id + (plan == null ? " from an unknown plan" : ", which exists"));
            }
            return RolloutCodec.decode(change.getPut(), List.of(plan));
        }
        RolloutState before = state.rollout(id)
                .orElseThrow(() -> new IllegalArgumentException("it changes the unknown rollout " + id));
        RolloutState put = RolloutCodec.decode(change.getPut(), List.of(before.plan()));
        Facts kept = combine(
                before.facts(),
                RolloutCodec.decode(change.getRemovedFacts()),
                (a, b) -> Frozen.copyOf(a).minusAll(b));
        return with(
                put,
                Deltas.apply(before.nodes(), put.nodes(), change.getRemovedNodesList()),
                combine(kept, put.facts(), (a, b) -> Frozen.copyOf(a).plusAll(b)),
                Deltas.apply(before.attempts(), put.attempts(), change.getRemovedAttemptsList()),
                Deltas.spliced(before.history(), put.history(), change.getHistory()),
                Deltas.apply(before.back(), put.back(), change.getRemovedBackList()),
                Deltas.spliced(before.compensations(), put.compensations(), change.getCompensations()),
                Deltas.apply(batches(before), batches(put), change.getRemovedProbeBatchesList()));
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
