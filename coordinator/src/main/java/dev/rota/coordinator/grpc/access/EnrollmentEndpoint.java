package dev.rota.coordinator.grpc.access;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.access.EnrollmentService;
import dev.rota.wire.enrollment.v1.AuthorityCertificates;
import dev.rota.wire.enrollment.v1.EnrollRequest;
import dev.rota.wire.enrollment.v1.EnrollmentGrpc;
import dev.rota.wire.enrollment.v1.GetAuthorityRequest;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Serves callers that have no certificate yet. */
public final class EnrollmentEndpoint extends EnrollmentGrpc.EnrollmentImplBase {
    private final EnrollmentService service;

    public EnrollmentEndpoint(EnrollmentService service) {
        this.service = service;
    }

    @Override
    public void getAuthority(GetAuthorityRequest request, StreamObserver<AuthorityCertificates> to) {
        GrpcCalls.reply(to, CompletableFuture.completedFuture(service.authority()));
    }

    @Override
    public void enroll(EnrollRequest request, StreamObserver<IssuedCertificate> to) {
        GrpcCalls.reply(to, service.enroll(request));
    }
}
