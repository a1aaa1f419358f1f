package dev.rota.coordinator.service.audit;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Lists the audit log. See {@code OperatorApi} for the contract. */
public final class AuditService {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 500;

    /** A journal that accepts no records must not keep the log from being read. */
    private static final long FLUSH_SECONDS = 2;

    private static final String RETENTION = String.format(
            Locale.ROOT,
            "the newest %,d changes, %,d enrolments and renewals, and %,d refused or denied requests",
            AuditLog.Pool.CHANGES.limit(),
            AuditLog.Pool.CERTIFICATES.limit(),
            AuditLog.Pool.REJECTIONS.limit());

    private final RequestGate gate;
    private final StateReader state;
    private final AuditRecorder recorder;

    public AuditService(RequestGate gate, StateReader state, AuditRecorder recorder) {
        this.gate = gate;
        this.state = state;
        this.recorder = recorder;
    }

    /** The newest matching events, including the requests that this coordinator has just answered. */
    public CompletableFuture<AuditEventList> list(Identity caller, ListAuditEventsRequest q) {
        return gate.call(caller, Role.VIEWER, rights -> rights.clusterIfNamed(q.getCluster()), by -> {
            if (Integer.compareUnsigned(q.getLimit(), MAX_LIMIT) > 0) {
                throw Requests.usage("at most " + MAX_LIMIT + " audit events can be listed in one request");
            }
            gate.requireLeader();
            return recorder.flush()
                    .thenApply(done -> true)
                    .completeOnTimeout(false, FLUSH_SECONDS, TimeUnit.SECONDS)
                    .thenCompose(
                            flushed -> gate.read(caller, Requirement.NONE, () -> list(q, by, gate.rights(caller))));
        });
    }

    private AuditEventList list(ListAuditEventsRequest q, String by, ClusterRights rights) {
        int limit = q.getLimit() == 0 ? DEFAULT_LIMIT : q.getLimit();
        List<AuditEvent> found = state.get().registry().audit().events().values().stream()
                .filter(e -> matches(q, e) && isVisible(e, by, rights))
                .sorted(Comparator.comparingLong(AuditEvent::sequence))
                .toList();
        AuditEventList.Builder b =
                AuditEventList.newBuilder().setMore(found.size() > limit).setRetention(RETENTION);
        found.subList(Math.max(0, found.size() - limit), found.size()).forEach(e -> b.addEvents(view(e)));
        return b.build();
    }

    private static boolean matches(ListAuditEventsRequest q, AuditEvent e) {
        return (!q.hasSince() || !before(e.lastAt(), q.getSince()))
                && (!q.hasUntil() || before(e.at(), q.getUntil()))
                && (q.getActor().isEmpty() || e.origin().actor().equals(q.getActor()))
                && (q.getCluster().isEmpty() || e.target().clusters().contains(q.getCluster()))
                && (q.getAction().isEmpty() || ("-" + e.request().action() + "-").contains("-" + q.getAction() + "-"))
                && (!q.getDenied() || e.outcome() == AuditEvent.Outcome.DENIED)
                && (q.getBefore() == 0 || Long.compareUnsigned(e.sequence(), q.getBefore()) < 0)
                && e.target().planId().startsWith(q.getPlanId());
    }

    private static boolean before(Instant time, Timestamp bound) {
        return time.getEpochSecond() == bound.getSeconds()
                ? time.getNano() < bound.getNanos()
                : time.getEpochSecond() < bound.getSeconds();
    }

    private static dev.rota.wire.operator.v1.AuditEvent view(AuditEvent e) {
        return dev.rota.wire.operator.v1.AuditEvent.newBuilder()
                .setSequence(e.sequence())
                .setAt(TimeCodec.timestamp(e.at()))
                .setActor(e.origin().actor())
                .setRole(e.origin().role())
                .setSource(e.origin().source())
                .setCoordinator(e.origin().coordinator())
                .setAction(e.request().action())
                .setRequest(e.request().summary())
                .setRequestId(e.request().id())
                .addAllClusters(e.target().clusters())
                .setPlanId(e.target().planId())
                .setSubject(e.target().subject())
                .setOutcome(e.outcome().label())
                .setCode(e.result().code())
                .setDetail(e.result().detail())
                .setCount(e.count())
                .setLastAt(TimeCodec.timestamp(e.lastAt()))
                .build();
    }

    /** Of the events that concern no cluster, a limited operator sees only their own. */
    private static boolean isVisible(AuditEvent e, String by, ClusterRights rights) {
        boolean own = e.origin().actor().equals(by)
                && RoleGrant.parse(e.origin().role()).isPresent();
        return rights.hasAll(e.target().clusters())
                || (own && e.target().clusters().isEmpty());
    }
}
