package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.rollout.RolloutCodec;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.MonitoringState;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.ProbePeriod;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.StepRecords;
import dev.rota.wire.journal.v1.RolloutChangeRecord;
import dev.rota.wire.journal.v1.SpliceRecord;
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
                Deltas.diff(before.rollbacks(), after.rollbacks(), b::addRemovedBack),
                Deltas.inserted(before.compensations(), after.compensations(), b.getCompensationsBuilder()),
                Deltas.diff(batches(before), batches(after), b::addRemovedProbeBatches),
                Deltas.inserted(periods(before), periods(after), b.getProbePeriodsBuilder()),
                Deltas.diff(before.census(), after.census(), neverRemoved -> {}));
        boolean amended = after.amendments().size() > before.amendments().size();
        return b.setPut(amended ? RolloutCodec.encodeAmended(put, 0) : RolloutCodec.encode(put, 0))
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
        NodeFacts kept = combine(
                before.facts(),
                RolloutCodec.decode(change.getRemovedFacts()),
                (a, b) -> ImmutableSorted.copyOf(a).minusAll(b));
        return with(
                put,
                Deltas.apply(before.nodes(), put.nodes(), change.getRemovedNodesList()),
                combine(kept, put.facts(), (a, b) -> ImmutableSorted.copyOf(a).plusAll(b)),
                Deltas.apply(before.attempts(), put.attempts(), change.getRemovedAttemptsList()),
                history(before, put.history(), change.getHistory()),
                Deltas.apply(before.rollbacks(), put.rollbacks(), change.getRemovedBackList()),
                Deltas.spliced(before.compensations(), put.compensations(), change.getCompensations()),
                Deltas.apply(batches(before), batches(put), change.getRemovedProbeBatchesList()),
                Deltas.spliced(periods(before), periods(put), change.getProbePeriods()),
                Deltas.apply(before.census(), put.census(), List.of()));
    }

    /** Appending, which is the usual change, keeps the index. */
    private static List<StepRecord> history(RolloutState before, List<StepRecord> inserted, SpliceRecord splice) {
        return splice.getPrefix() == before.history().size() && splice.getSuffix() == 0
                ? StepRecords.copyOf(before.history()).plus(inserted)
                : Deltas.spliced(before.history(), inserted, splice);
    }

    private static SortedMap<Integer, Availability> batches(RolloutState s) {
        return s.monitoring().probe().batches();
    }

    private static List<ProbePeriod> periods(RolloutState s) {
        return s.monitoring().probe().periods();
    }

    private static NodeFacts combine(NodeFacts a, NodeFacts b, BinaryOperator<SortedSet<String>> op) {
        return new NodeFacts(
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
            NodeFacts facts,
            SortedMap<String, Integer> attempts,
            List<StepRecord> history,
            SortedMap<String, NodeRollback> back,
            List<Compensation> compensations,
            SortedMap<Integer, Availability> batches,
            List<ProbePeriod> periods,
            SortedMap<String, CensusBaseline> census) {
        ProbeLog p = s.monitoring().probe();
        ProbeLog probe =
                new ProbeLog(p.watchedUntil(), p.down(), p.said(), p.excused(), p.total(), batches, p.spent(), periods);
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
                new MonitoringState(probe, s.monitoring().known()),
                s.admission(),
                s.closing(),
                s.amendments(),
                s.rollbackBan(),
                census);
    }
}
