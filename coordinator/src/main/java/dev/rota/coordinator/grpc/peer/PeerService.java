package dev.rota.coordinator.grpc.peer;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.codec.notification.NotificationCodec;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.port.Clock;
import dev.rota.wire.peer.v1.DescribeRequest;
import dev.rota.wire.peer.v1.Description;
import dev.rota.wire.peer.v1.HoldReply;
import dev.rota.wire.peer.v1.HoldRequest;
import dev.rota.wire.peer.v1.PeerGrpc;
import dev.rota.wire.peer.v1.ShareNoticesReply;
import dev.rota.wire.peer.v1.ShareNoticesRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The gRPC service between coordinators. Rejects all other callers. */
public final class PeerService extends PeerGrpc.PeerImplBase {
    private static final int MAX_ARTIFACTS = 2000;

    private final Holder holder;
    private final Executor executor;
    private final Supplier<Description> description;
    private final Clock clock;
    private final Consumer<NotificationBacklog> notices;

    /** Fetches artifacts into the local store. */
    public interface Holder {
        /**
         * Fetches the artifacts that the store lacks from a coordinator. Blocks.
         *
         * @throws IOException if one of them cannot be fetched
         */
        void hold(String from, List<StoredArtifact> artifacts) throws IOException;
    }

    /**
     * Creates the service.
     *
     * @param executor runs the fetches
     * @param description supplies all but the time and the feature level
     * @param notices receives the leader's notification backlog
     */
    public PeerService(
            Holder holder,
            Executor executor,
            Supplier<Description> description,
            Clock clock,
            Consumer<NotificationBacklog> notices) {
        this.notices = notices;
        this.holder = holder;
        this.executor = executor;

        this.clock = clock;
        this.description = description;
    }

    @Override
    public void hold(HoldRequest q, StreamObserver<HoldReply> to) {
        try {
            String from = Callers.requireCoordinator();
            if (q.getArtifactsCount() > MAX_ARTIFACTS) {
                throw Status.INVALID_ARGUMENT
                        .withDescription(q.getArtifactsCount() + " artifacts are too many, at most " + MAX_ARTIFACTS)
                        .asRuntimeException();
            }
            List<StoredArtifact> artifacts = q.getArtifactsList().stream()
                    .map(a -> new StoredArtifact(a.getSha256(), a.getSizeBytes()))
                    .toList();
            executor.execute(() -> hold(from, artifacts, to));
        } catch (StatusRuntimeException refused) {
            to.onError(refused);
        } catch (RejectedExecutionException e) {
            to.onError(Status.UNAVAILABLE
                    .withDescription("the coordinator is stopping")
                    .asRuntimeException());
        }
    }

    private void hold(String from, List<StoredArtifact> artifacts, StreamObserver<HoldReply> to) {
        try {
            holder.hold(from, artifacts);
            to.onNext(HoldReply.getDefaultInstance());
            to.onCompleted();
        } catch (IOException | IllegalArgumentException e) {
            to.onError(Status.FAILED_PRECONDITION
                    .withDescription(String.valueOf(e.getMessage()))
                    .asRuntimeException());
        }
    }

    @Override
    public void describe(DescribeRequest q, StreamObserver<Description> to) {
        try {
            Callers.requireCoordinator();
            to.onNext(description.get().toBuilder()
                    .setFeatureLevel(FeatureLevel.SUPPORTED)
                    .setAt(TimeCodec.timestamp(clock.now()))
                    .build());
            to.onCompleted();
        } catch (StatusRuntimeException refused) {
            to.onError(refused);
        }
    }

    @Override
    public void shareNotices(ShareNoticesRequest q, StreamObserver<ShareNoticesReply> to) {
        try {
            Callers.requireCoordinator();
            notices.accept(NotificationCodec.backlog(q.getBacklog()));
            to.onNext(ShareNoticesReply.getDefaultInstance());
            to.onCompleted();
        } catch (StatusRuntimeException refused) {
            to.onError(refused);
        }
    }
}
