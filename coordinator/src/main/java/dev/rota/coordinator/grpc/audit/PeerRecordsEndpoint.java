package dev.rota.coordinator.grpc.audit;

import dev.rota.coordinator.codec.AuditCodec;
import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.port.audit.StepLogFiles;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.wire.peer.v1.FetchStepLogsReply;
import dev.rota.wire.peer.v1.FetchStepLogsRequest;
import dev.rota.wire.peer.v1.ForwardAuditEventsReply;
import dev.rota.wire.peer.v1.ForwardAuditEventsRequest;
import dev.rota.wire.peer.v1.PeerRecordsGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Receives the audit events of other coordinators, and gives them step logs. Rejects all other callers. */
public final class PeerRecordsEndpoint extends PeerRecordsGrpc.PeerRecordsImplBase {
    private final AuditRecorder recorder;
    private final StepLogFiles logs;

    public PeerRecordsEndpoint(AuditRecorder recorder, StepLogFiles logs) {
        this.recorder = recorder;
        this.logs = logs;
    }

    @Override
    public void forwardAuditEvents(ForwardAuditEventsRequest q, StreamObserver<ForwardAuditEventsReply> to) {
        GrpcCalls.unary(
                q,
                to,
                forCoordinators(request -> recorder.commit(request.getEventsList().stream()
                                .map(AuditCodec::decode)
                                .toList())
                        .thenApply(done -> ForwardAuditEventsReply.getDefaultInstance())));
    }

    @Override
    public void fetchStepLogs(FetchStepLogsRequest q, StreamObserver<FetchStepLogsReply> to) {
        GrpcCalls.unary(q, to, forCoordinators(this::pieces));
    }

    private CompletableFuture<FetchStepLogsReply> pieces(FetchStepLogsRequest q) {
        FetchStepLogsReply.Builder reply = FetchStepLogsReply.newBuilder();
        try {
            for (StepLogFiles.Piece piece : logs.beyond(q.getRolloutsList(), q.getSizesMap())) {
                reply.addPiecesBuilder()
                        .setName(piece.name())
                        .setOffset(piece.offset())
                        .setData(piece.data());
            }
            return CompletableFuture.completedFuture(reply.build());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static <Q, A> BiFunction<Identity, Q, CompletableFuture<A>> forCoordinators(
            Function<Q, CompletableFuture<A>> handler) {
        return (caller, request) -> caller instanceof Identity.Coordinator
                ? handler.apply(request)
                : CompletableFuture.failedFuture(
                        new Refusal(Refusal.Kind.DENIED, caller + " may not do this; only coordinators may"));
    }
}
