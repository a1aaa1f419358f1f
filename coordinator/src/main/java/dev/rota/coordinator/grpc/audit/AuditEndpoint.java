package dev.rota.coordinator.grpc.audit;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.audit.AuditService;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import io.grpc.stub.StreamObserver;

/** Exposes {@link AuditService} over gRPC. */
public final class AuditEndpoint extends AuditGrpc.AuditImplBase {
    private final AuditService service;

    public AuditEndpoint(AuditService service) {
        this.service = service;
    }

    @Override
    public void listAuditEvents(ListAuditEventsRequest q, StreamObserver<AuditEventList> to) {
        GrpcCalls.unary(q, to, service::list);
    }
}
