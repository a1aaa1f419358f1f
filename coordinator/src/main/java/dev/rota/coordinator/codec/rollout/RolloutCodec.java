package dev.rota.coordinator.codec.rollout;

import dev.rota.coordinator.codec.domain.CalendarCodec;
import dev.rota.coordinator.codec.domain.EvidenceCodec;
import dev.rota.coordinator.codec.domain.ObservationCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Amendment;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.wire.journal.v1.AmendmentRecord;
import dev.rota.wire.journal.v1.AttemptsRecord;
import dev.rota.wire.journal.v1.EndedStepRecord;
import dev.rota.wire.journal.v1.FactsRecord;
import dev.rota.wire.journal.v1.RolloutRecord;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Encodes and decodes the state of a rollout. */
public final class RolloutCodec {
    private RolloutCodec() {}

    /**
     * A rollout's record, without its amended plan.
     *
     * @param plan index of its plan in the snapshot
     */
    public static RolloutRecord encode(RolloutState s, int plan) {
        RolloutRecord.Builder b = RolloutRecord.newBuilder()
                .setId(s.id())
                .setPlan(plan)
                .setStartedBy(s.startedBy())
                .setStartedAtUs(TimeCodec.micros(s.startedAt()))
                .setRevision(s.revision())
                .setStatus(StatusCodec.encode(s.status()))
                .setBatch(s.batch())
                .setClosing(s.closing())
                .setFacts(encode(s.facts()))
                .setWaitedUs(s.waited().dividedBy(ChronoUnit.MICROS.getDuration()));
        s.nodes().forEach((node, state) -> b.addNodes(NodeStateCodec.encode(node, state)));
        s.attempts()
                .forEach((step, count) ->
                        b.addAttempts(AttemptsRecord.newBuilder().setStep(step).setCount(count)));
        s.history().forEach(step -> b.addHistory(encode(step)));
        s.rollbackBan().ifPresent(ban -> b.setRollbackBan(ban.why()).setRollbackBanWaivable(ban.waivable()));
        s.census()
                .forEach((node, baseline) -> b.addCensusBuilder()
                        .setNode(node)
                        .setBatch(baseline.batch())
                        .putAllQueries(baseline.lines()));
        s.mixedSince().ifPresent(t -> b.setMixedSinceUs(TimeCodec.micros(t)));
        s.added().forEach(step -> b.addAdded(EvidenceCodec.encode(step)));
        MonitoringStateCodec.encode(s.monitoring()).ifPresent(b::setOverseen);
        s.rollbacks().forEach((node, t) -> b.addBack(NodeRollbackCodec.encode(node, t)));
        s.skipped().forEach(skip -> b.addSkipped(NodeRollbackCodec.encode(skip)));
        s.amendments()
                .forEach(a -> b.addAmendments(AmendmentRecord.newBuilder()
                        .setKind(a.kind().name())
                        .setBatch(a.batch())
                        .setBy(a.by())
                        .setAtUs(TimeCodec.micros(a.at()))
                        .setSentence(a.sentence())
                        .setRollout(a.rollout())));
        s.compensations().forEach(c -> b.addCompensations(CompensationCodec.encode(c)));
        if (!s.admission().equals(CalendarAdmission.FREE)) {
            b.setAdmission(CalendarCodec.encode(s.admission()));
        }
        return b.build();
    }

    public static RolloutState decode(RolloutRecord r, List<Plan> plans) {
        if (Integer.compareUnsigned(r.getPlan(), plans.size()) >= 0) {
            throw new IllegalArgumentException("rollout " + r.getId() + " has plan "
                    + Integer.toUnsignedString(r.getPlan()) + " of " + plans.size());
        }
        SortedMap<String, NodeState> nodes = new TreeMap<>();
        r.getNodesList().forEach(n -> nodes.put(n.getNode(), NodeStateCodec.decode(n)));
        SortedMap<String, NodeRollback> back = new TreeMap<>();
        r.getBackList().forEach(t -> back.put(t.getNode(), NodeRollbackCodec.decode(t)));
        SortedMap<String, Integer> attempts = new TreeMap<>();
        r.getAttemptsList().forEach(a -> attempts.put(a.getStep(), a.getCount()));
        SortedMap<String, CensusBaseline> census = new TreeMap<>();
        r.getCensusList()
                .forEach(c ->
                        census.put(c.getNode(), new CensusBaseline(c.getBatch(), new TreeMap<>(c.getQueriesMap()))));
        return new RolloutState(
                r.getId(),
                r.hasAmendedPlan() ? PlanCodec.decode(r.getAmendedPlan()) : plans.get(r.getPlan()),
                r.getStartedBy(),
                TimeCodec.instant(r.getStartedAtUs()),
                r.getRevision(),
                StatusCodec.decode(r.getStatus()),
                r.getBatch(),
                nodes,
                decode(r.getFacts()),
                attempts,
                r.getHistoryList().stream().map(RolloutCodec::decode).toList(),
                r.hasMixedSinceUs() ? Optional.of(TimeCodec.instant(r.getMixedSinceUs())) : Optional.empty(),
                Duration.of(r.getWaitedUs(), ChronoUnit.MICROS),
                r.getAddedList().stream().map(EvidenceCodec::decode).toList(),
                back,
                r.getSkippedList().stream().map(NodeRollbackCodec::decode).toList(),
                r.getCompensationsList().stream().map(CompensationCodec::decode).toList(),
                MonitoringStateCodec.decode(r),
                CalendarCodec.decode(r.getAdmission()),
                r.getClosing(),
                r.getAmendmentsList().stream().map(RolloutCodec::decode).toList(),
                Optional.of(r.getRollbackBan())
                        .filter(why -> !why.isEmpty())
                        .map(why -> new NodeRollback.Ban(why, r.getRollbackBanWaivable())),
                census);
    }

    /** A rollout's record that also holds its plan. */
    public static RolloutRecord encodeAmended(RolloutState s, int plan) {
        return encode(s, plan).toBuilder()
                .setAmendedPlan(PlanCodec.encode(s.plan()))
                .build();
    }

    private static Amendment decode(AmendmentRecord r) {
        return new Amendment(
                Amendment.Kind.valueOf(r.getKind()),
                r.getBatch(),
                r.getBy(),
                TimeCodec.instant(r.getAtUs()),
                r.getSentence(),
                r.getRollout());
    }

    public static FactsRecord encode(NodeFacts f) {
        return FactsRecord.newBuilder()
                .addAllOutOfService(f.outOfService())
                .addAllLeft(f.left())
                .addAllDown(f.down())
                .addAllBackedUp(f.backedUp())
                .addAllVerified(f.verified())
                .addAllUpgraded(f.upgraded())
                .addAllConfirmed(f.confirmed())
                .build();
    }

    public static NodeFacts decode(FactsRecord r) {
        return new NodeFacts(
                new TreeSet<>(r.getOutOfServiceList()),
                new TreeSet<>(r.getLeftList()),
                new TreeSet<>(r.getDownList()),
                new TreeSet<>(r.getBackedUpList()),
                new TreeSet<>(r.getVerifiedList()),
                new TreeSet<>(r.getUpgradedList()),
                new TreeSet<>(r.getConfirmedList()));
    }

    private static EndedStepRecord encode(StepRecord s) {
        return EndedStepRecord.newBuilder()
                .setBatch(s.batch())
                .setNode(s.node())
                .setPhase(s.phase().label())
                .setGate(NodeStateCodec.label(s.gate()))
                .setAttempt(s.attempt())
                .setExecutor(s.executor())
                .setOutcome(s.outcome().label())
                .setStartedAtUs(TimeCodec.micros(s.startedAt()))
                .setFinishedAtUs(TimeCodec.micros(s.finishedAt()))
                .setCommandMs(s.commandMs())
                .setWaitMs(s.waitMs())
                .setMessage(s.message())
                .putAllFacts(s.facts())
                .setBack(s.back())
                .setUndo(s.undo())
                .build();
    }

    private static StepRecord decode(EndedStepRecord r) {
        return new StepRecord(
                r.getBatch(),
                r.getNode(),
                PlanCodec.phase(r.getPhase()),
                NodeStateCodec.gate(r.getGate()),
                r.getAttempt(),
                r.getExecutor(),
                StepCodec.outcome(r.getOutcome()),
                TimeCodec.instant(r.getStartedAtUs()),
                TimeCodec.instant(r.getFinishedAtUs()),
                r.getCommandMs(),
                r.getWaitMs(),
                r.getMessage(),
                ObservationCodec.sorted(r.getFactsMap()),
                r.getBack(),
                r.getUndo());
    }
}
