package dev.rota.coordinator.codec.rollout;

import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.wire.journal.v1.GatingRecord;
import dev.rota.wire.journal.v1.NodeStateRecord;
import dev.rota.wire.journal.v1.ReadyRecord;
import dev.rota.wire.journal.v1.RetryingRecord;
import dev.rota.wire.journal.v1.StuckRecord;
import dev.rota.wire.journal.v1.WaitingRecord;
import dev.rota.wire.journal.v1.WorkingRecord;
import java.util.Optional;

/** Encodes and decodes the state of nodes in a rollout. */
public final class NodeStateCodec {
    private NodeStateCodec() {}

    static NodeStateRecord encode(String node, NodeState state) {
        NodeStateRecord.Builder b = NodeStateRecord.newBuilder().setNode(node);
        return state.match(new NodeState.Cases<NodeStateRecord.Builder>() {
                    @Override
                    public NodeStateRecord.Builder waiting(NodeState.Waiting s) {
                        return b.setWaiting(WaitingRecord.getDefaultInstance());
                    }

                    @Override
                    public NodeStateRecord.Builder ready(NodeState.Ready s) {
                        return b.setReady(ReadyRecord.newBuilder().setStep(s.step()));
                    }

                    @Override
                    public NodeStateRecord.Builder working(NodeState.Working s) {
                        return b.setWorking(record(s));
                    }

                    @Override
                    public NodeStateRecord.Builder gating(NodeState.Gating s) {
                        return b.setGating(record(s));
                    }

                    @Override
                    public NodeStateRecord.Builder retrying(NodeState.Retrying s) {
                        return b.setRetrying(RetryingRecord.newBuilder()
                                .setStep(s.step())
                                .setPhase(s.phase().label())
                                .setAttempt(s.attempt())
                                .setUntilUs(TimeCodec.micros(s.until()))
                                .setWhy(s.why()));
                    }

                    @Override
                    public NodeStateRecord.Builder stuck(NodeState.Stuck s) {
                        return b.setStuck(StuckRecord.newBuilder()
                                .setStep(s.step())
                                .setPhase(s.phase().label())
                                .setAttempt(s.attempt())
                                .setGate(label(s.gate())));
                    }
                })
                .build();
    }

    static NodeState decode(NodeStateRecord r) {
        return switch (r.getStateCase()) {
            case WAITING -> new NodeState.Waiting();
            case READY -> new NodeState.Ready(r.getReady().getStep());
            case WORKING -> working(r.getWorking());
            case GATING -> gating(r.getGating());
            case STUCK ->
                new NodeState.Stuck(
                        r.getStuck().getStep(),
                        PlanCodec.phase(r.getStuck().getPhase()),
                        r.getStuck().getAttempt(),
                        gate(r.getStuck().getGate()));
            case RETRYING ->
                new NodeState.Retrying(
                        r.getRetrying().getStep(),
                        PlanCodec.phase(r.getRetrying().getPhase()),
                        r.getRetrying().getAttempt(),
                        TimeCodec.instant(r.getRetrying().getUntilUs()),
                        r.getRetrying().getWhy());
            case STATE_NOT_SET ->
                throw new IllegalArgumentException("node " + r.getNode() + " is in a state of an unknown kind");
        };
    }

    private static WorkingRecord record(NodeState.Working s) {
        WorkingRecord.Builder b = WorkingRecord.newBuilder()
                .setStep(s.step())
                .setPhase(s.phase().label())
                .setAttempt(s.attempt())
                .setExecutor(s.executor())
                .setSinceUs(TimeCodec.micros(s.since()))
                .setDeadlineUs(TimeCodec.micros(s.deadline()));
        s.peer().ifPresent(b::setPeer);
        return b.build();
    }

    private static NodeState working(WorkingRecord r) {
        return new NodeState.Working(
                r.getStep(),
                PlanCodec.phase(r.getPhase()),
                r.getAttempt(),
                r.getExecutor(),
                r.hasPeer() ? Optional.of(r.getPeer()) : Optional.empty(),
                TimeCodec.instant(r.getSinceUs()),
                TimeCodec.instant(r.getDeadlineUs()));
    }

    private static GatingRecord record(NodeState.Gating s) {
        GatingRecord.Builder b = GatingRecord.newBuilder()
                .setStep(s.step())
                .setPhase(s.phase().label())
                .setPurpose(s.purpose().label())
                .setAttempt(s.attempt())
                .setSinceUs(TimeCodec.micros(s.since()))
                .setFailingSinceUs(TimeCodec.micros(s.failingSince()))
                .addAllEvidence(s.evidence());
        s.passingSince().ifPresent(t -> b.setPassingSinceUs(TimeCodec.micros(t)));
        MonitoringStateCodec.encode(s.trace()).ifPresent(b::setTrace);
        return b.build();
    }

    private static NodeState gating(GatingRecord r) {
        return new NodeState.Gating(
                r.getStep(),
                PlanCodec.phase(r.getPhase()),
                purpose(r.getPurpose()),
                r.getAttempt(),
                TimeCodec.instant(r.getSinceUs()),
                r.hasPassingSinceUs() ? Optional.of(TimeCodec.instant(r.getPassingSinceUs())) : Optional.empty(),
                TimeCodec.instant(r.getFailingSinceUs()),
                r.getEvidenceList(),
                MonitoringStateCodec.decode(r.getTrace()));
    }

    public static GatePurpose purpose(String label) {
        return GatePurpose.of(label).orElseThrow(() -> PlanCodec.unknown("gate", label));
    }

    /** The gate's label; empty if there is no gate. */
    static String label(Optional<GatePurpose> gate) {
        return gate.map(GatePurpose::label).orElse("");
    }

    /** The gate with this label; empty for an empty label. */
    static Optional<GatePurpose> gate(String label) {
        return label.isEmpty() ? Optional.empty() : Optional.of(purpose(label));
    }
}
