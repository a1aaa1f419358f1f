package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.audit.Approval;
import dev.rota.coordinator.domain.audit.Approvals;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.wire.journal.audit.v1.ApprovalChangeRecord;
import dev.rota.wire.journal.audit.v1.ApprovalRecord;
import dev.rota.wire.journal.audit.v1.AuditChangeRecord;
import dev.rota.wire.journal.audit.v1.AuditEventRecord;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and applies changes of the audit log and of approvals. */
public final class AuditCodec {
    private AuditCodec() {}

    static AuditChangeRecord diff(AuditLog before, AuditLog after) {
        AuditChangeRecord.Builder b = AuditChangeRecord.newBuilder().setSequence(after.sequence());
        Deltas.diff(before.events(), after.events(), b::addRemoved).values().forEach(e -> b.addEvents(encode(e)));
        return b.build();
    }

    static AuditLog apply(AuditLog before, AuditChangeRecord change) {
        Map<String, AuditEvent> put = new TreeMap<>();
        change.getEventsList().forEach(e -> put.put(e.getKey(), decode(e)));
        return new AuditLog(Deltas.apply(before.events(), put, change.getRemovedList()), change.getSequence());
    }

    static ApprovalChangeRecord diff(Approvals before, Approvals after) {
        ApprovalChangeRecord.Builder b = ApprovalChangeRecord.newBuilder();
        for (Approval a : Deltas.diff(before.all(), after.all(), b::addRemoved).values()) {
            b.addApprovalsBuilder()
                    .setPlanId(a.planId())
                    .setRecipeDigest(a.recipeDigest())
                    .setBy(a.by())
                    .setRejection(a.rejection())
                    .setAtUs(TimeCodec.micros(a.at()));
        }
        return b.build();
    }

    static Approvals apply(Approvals before, ApprovalChangeRecord change) {
        Map<String, Approval> put = new TreeMap<>();
        for (ApprovalRecord r : change.getApprovalsList()) {
            Approval a = new Approval(
                    r.getPlanId(), r.getRecipeDigest(), r.getBy(), TimeCodec.instant(r.getAtUs()), r.getRejection());
            put.put(a.key(), a);
        }
        return new Approvals(Deltas.apply(before.all(), put, change.getRemovedList()));
    }

    public static AuditEventRecord encode(AuditEvent e) {
        return AuditEventRecord.newBuilder()
                .setKey(e.key())
                .setAttempt(e.attempt())
                .setSequence(e.sequence())
                .setAtUs(TimeCodec.micros(e.at()))
                .setLastAtUs(TimeCodec.micros(e.lastAt()))
                .setCount(e.count())
                .setActor(e.origin().actor())
                .setRole(e.origin().role())
                .setSource(e.origin().source())
                .setCoordinator(e.origin().coordinator())
                .setAction(e.request().action())
                .setSummary(e.request().summary())
                .setRequestId(e.request().id())
                .addAllClusters(e.target().clusters())
                .setPlanId(e.target().planId())
                .setSubject(e.target().subject())
                .setOutcome(e.outcome().name())
                .setCode(e.result().code())
                .setDetail(e.result().detail())
                .build();
    }

    public static AuditEvent decode(AuditEventRecord r) {
        return new AuditEvent(
                r.getKey(),
                r.getAttempt(),
                r.getSequence(),
                TimeCodec.instant(r.getAtUs()),
                TimeCodec.instant(r.getLastAtUs()),
                r.getCount(),
                new AuditEvent.Origin(r.getActor(), r.getRole(), r.getSource(), r.getCoordinator()),
                new AuditEvent.Request(r.getAction(), r.getSummary(), r.getRequestId()),
                new AuditEvent.Target(r.getClustersList(), r.getPlanId(), r.getSubject()),
                new AuditEvent.Result(AuditEvent.Outcome.valueOf(r.getOutcome()), r.getCode(), r.getDetail()));
    }
}
