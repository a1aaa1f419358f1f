package dev.rota.coordinator.grpc.audit;

import dev.rota.coordinator.codec.AuditCodec;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.port.audit.AuditPeers;
import dev.rota.coordinator.port.audit.StepLogFiles;
import dev.rota.coordinator.port.audit.StepLogPeers;
import dev.rota.wire.peer.v1.FetchStepLogsRequest;
import dev.rota.wire.peer.v1.ForwardAuditEventsRequest;
import dev.rota.wire.peer.v1.PeerRecordsGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Calls the {@link PeerRecordsEndpoint} of other coordinators. */
public final class PeerRecordsClient implements AuditPeers, StepLogPeers {
    private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

    private volatile Channels channels = coordinator -> {
        throw new IOException("the coordinator is starting");
    };

    /** Provides the channel to a coordinator. */
    public interface Channels {
        Channel to(String coordinator) throws IOException;
    }

    /** Calls fail until the channels are given. */
    public void connect(Channels opened) {
        channels = opened;
    }

    @Override
    public CompletableFuture<Void> forward(String leader, List<AuditEvent> events) {
        ForwardAuditEventsRequest request = ForwardAuditEventsRequest.newBuilder()
                .addAllEvents(events.stream().map(AuditCodec::encode).toList())
                .build();
        return call(leader, PeerRecordsGrpc.getForwardAuditEventsMethod(), request)
                .thenApply(reply -> null);
    }

    @Override
    public CompletableFuture<List<StepLogFiles.Piece>> fetch(
            String coordinator, Collection<String> rollouts, Map<String, Long> sizes) {
        FetchStepLogsRequest request = FetchStepLogsRequest.newBuilder()
                .addAllRollouts(rollouts)
                .putAllSizes(sizes)
                .build();
        return call(coordinator, PeerRecordsGrpc.getFetchStepLogsMethod(), request)
                .thenApply(reply -> reply.getPiecesList().stream()
                        .map(p -> new StepLogFiles.Piece(p.getName(), p.getOffset(), p.getData()))
                        .toList());
    }

    private <Q, A> CompletableFuture<A> call(String coordinator, MethodDescriptor<Q, A> method, Q request) {
        CompletableFuture<A> reply = new CompletableFuture<>();
        // The request that led to this call may end first, and must not cancel it.
        Context.ROOT.run(() -> {
            try {
                ClientCalls.asyncUnaryCall(
                        channels.to(coordinator).newCall(method, CallOptions.DEFAULT.withDeadlineAfter(CALL_LIMIT)),
                        request,
                        new Reply<>(reply));
            } catch (IOException e) {
                reply.completeExceptionally(e);
            }
        });
        return reply;
    }

    private record Reply<A>(CompletableFuture<A> future) implements StreamObserver<A> {
        @Override
        public void onNext(A value) {
            future.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            future.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {
            // onNext has already delivered the response.
        }
    }
}
