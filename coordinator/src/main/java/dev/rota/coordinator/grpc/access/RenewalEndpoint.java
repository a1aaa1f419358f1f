package dev.rota.coordinator.grpc.access;

import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.access.EnrollmentService;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.RenewCertificateRequest;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import io.grpc.stub.StreamObserver;

/** Serves the renewal of the certificate that a caller presents. */
public final class RenewalEndpoint extends RenewalGrpc.RenewalImplBase {
    private final EnrollmentService service;

    public RenewalEndpoint(EnrollmentService service) {
        this.service = service;
    }

    @Override
    public void renewCertificate(RenewCertificateRequest request, StreamObserver<IssuedCertificate> to) {
        GrpcCalls.unary(
                request,
                to,
                (caller, q) -> service.renew(caller, Callers.certificate().orElseThrow()));
    }
}
