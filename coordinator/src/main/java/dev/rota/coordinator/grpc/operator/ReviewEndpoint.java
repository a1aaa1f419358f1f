package dev.rota.coordinator.grpc.operator;

import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.service.review.ReviewService;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import io.grpc.stub.StreamObserver;

/** Exposes {@link ReviewService} over gRPC. */
public final class ReviewEndpoint extends NotesReviewsGrpc.NotesReviewsImplBase {
    private final ReviewService service;

    public ReviewEndpoint(ReviewService service) {
        this.service = service;
    }

    @Override
    public void getReview(GetReviewRequest q, StreamObserver<ReleaseReview> to) {
        GrpcCalls.unary(q, to, service::get);
    }

    @Override
    public void recordReview(RecordReviewRequest q, StreamObserver<ReleaseReview> to) {
        GrpcCalls.unary(q, to, service::record);
    }
}
