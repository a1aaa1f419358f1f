package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ReleaseChecks;
import dev.rota.wire.operator.v1.ReleaseSourcesGrpc;
import io.grpc.stub.StreamObserver;

/** Exposes {@link ReleaseSourceService} over gRPC. */
public final class ReleaseSourceEndpoint extends ReleaseSourcesGrpc.ReleaseSourcesImplBase {
    private final ReleaseSourceService service;

    public ReleaseSourceEndpoint(ReleaseSourceService service) {
        this.service = service;
    }

    @Override
    public void checkReleases(CheckReleasesRequest q, StreamObserver<ReleaseChecks> to) {
        GrpcCalls.unary(q, to, service::check);
    }

    @Override
    public void fetchRelease(FetchReleaseRequest q, StreamObserver<FetchedRelease> to) {
        GrpcCalls.unary(q, to, service::fetch);
    }
}
