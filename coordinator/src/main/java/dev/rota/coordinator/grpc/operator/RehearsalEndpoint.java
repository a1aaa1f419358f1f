package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RehearsalsGrpc;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import io.grpc.stub.StreamObserver;

/** Exposes {@link RehearsalService} over gRPC. */
public final class RehearsalEndpoint extends RehearsalsGrpc.RehearsalsImplBase {
    private final RehearsalService service;

    public RehearsalEndpoint(RehearsalService service) {
        this.service = service;
    }

    @Override
    public void startRehearsal(StartRehearsalRequest q, StreamObserver<Rehearsal> to) {
        GrpcCalls.unary(q, to, service::start);
    }

    @Override
    public void getRehearsal(GetRehearsalRequest q, StreamObserver<Rehearsal> to) {
        GrpcCalls.unary(q, to, service::get);
    }

    @Override
    public void cancelRehearsal(CancelRehearsalRequest q, StreamObserver<Rehearsal> to) {
        GrpcCalls.unary(q, to, service::cancel);
    }

    @Override
    public void overrideRehearsal(OverrideRehearsalRequest q, StreamObserver<Rehearsal> to) {
        GrpcCalls.unary(q, to, service::override);
    }
}
