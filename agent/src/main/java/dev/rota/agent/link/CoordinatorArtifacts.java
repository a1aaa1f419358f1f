package dev.rota.agent.link;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.contract.protocol.StepCode;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.ArtifactChunk;
import dev.rota.wire.agent.v1.FetchArtifactRequest;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;

/** Streams artifacts from the connected coordinator, with flow control. */
final class CoordinatorArtifacts implements ArtifactSource {
    private volatile Optional<Channel> channel = Optional.empty();

    /** Sets the channel for downloads; empty while disconnected. */
    void use(Optional<Channel> connected) {
        channel = connected;
    }

    @Override
    public void read(String sha256, long offset, Duration limit, Sink sink)
            throws IOException, ActionFailure, InterruptedException {
        Channel connected =
                channel.orElseThrow(() -> new UnavailableException("the agent is not connected to a coordinator"));
        FetchArtifactRequest request = FetchArtifactRequest.newBuilder()
                .setSha256(sha256)
                .setOffset(offset)
                .build();
        // Always cancelled, so that a failing sink does not leave the stream open.
        try (Context.CancellableContext scope = Context.current().withCancellation()) {
            Context before = scope.attach();
            try {
                Iterator<ArtifactChunk> chunks = AgentLinkGrpc.newBlockingStub(connected)
                        .withDeadlineAfter(limit)
                        .fetchArtifact(request);
                while (chunks.hasNext()) {
                    sink.accept(chunks.next().getData().asReadOnlyByteBuffer());
                }
            } finally {
                scope.detach(before);
            }
        } catch (StatusRuntimeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the agent is shutting down");
            }
            throw failure(sha256, offset, e.getStatus());
        }
    }

    private static UnavailableException failure(String sha256, long offset, Status status) throws ActionFailure {
        if (status.getCode() == Status.Code.NOT_FOUND) {
            throw new ActionFailure(StepCode.NO_ARTIFACT, "the coordinator does not have artifact " + sha256);
        }
        if (status.getCode() == Status.Code.OUT_OF_RANGE) {
            throw new ActionFailure(
                    StepCode.DIGEST_MISMATCH,
                    "the coordinator's artifact " + sha256 + " ends before byte " + offset + ", which was announced");
        }
        String description = Optional.ofNullable(status.getDescription()).orElse("");
        return new UnavailableException(status.getCode() + " " + description);
    }
}
