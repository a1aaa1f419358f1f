package dev.rota.coordinator.grpc.audit;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import io.grpc.stub.StreamObserver;

/** Exposes {@link ApprovalService} over gRPC. */
public final class ApprovalEndpoint extends PlanApprovalsGrpc.PlanApprovalsImplBase {
    private final ApprovalService service;

    public ApprovalEndpoint(ApprovalService service) {
        this.service = service;
    }

    @Override
    public void approvePlan(ApprovePlanRequest q, StreamObserver<Plan> to) {
        GrpcCalls.unary(q, to, service::approve);
    }
}
