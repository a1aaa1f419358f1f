package dev.rota.agent.link;

import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.secret.MessageRedactor;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One stream to one coordinator. Calls and callbacks run on the link thread, and callbacks stop once the stream ends.
 */
final class LinkSession implements ClientResponseObserver<AgentMessage, CoordinatorMessage> {
    /** A coordinator that is not the leader may name it in the trailers, as {@code host:port}. */
    private static final Metadata.Key<String> LEADER = Metadata.Key.of("rota-leader", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel channel;
    private final Events events;
    private @Nullable ClientCallStreamObserver<AgentMessage> requests;
    private boolean ended;

    LinkSession(ManagedChannel channel, Events events) {
        this.channel = channel;
        this.events = events;
    }

    /** The stream's callbacks. */
    interface Events {
        void message(LinkSession session, CoordinatorMessage message);

        /** Called once, when the stream ends. */
        void ended(LinkSession session, Status.Code code, String why, Optional<String> leader);
    }

    void open() {
        // The request stream is passed to beforeStart.
        Object unused = AgentLinkGrpc.newStub(channel).connect(this);
    }

    ManagedChannel channel() {
        return channel;
    }

    void send(AgentMessage message) {
        ClientCallStreamObserver<AgentMessage> out = requests;
        if (out != null && !ended) {
            write(out, message);
        }
    }

    /** Drops the message instead of buffering it if the coordinator is slow. */
    void sendIfReady(AgentMessage message) {
        ClientCallStreamObserver<AgentMessage> out = requests;
        if (out != null && !ended && out.isReady()) {
            write(out, message);
        }
    }

    /** Redacts and sends a message. All outgoing messages pass through here. */
    private static void write(ClientCallStreamObserver<AgentMessage> out, AgentMessage message) {
        out.onNext(new MessageRedactor(KnownSecrets.redactor()).redact(message));
    }

    /** Ends the stream from this side. */
    void end(String why) {
        end(Status.Code.CANCELLED, why, Optional.empty());
    }

    private void end(Status.Code code, String why, Optional<String> leader) {
        if (!ended) {
            ended = true;
            // This also cancels the stream.
            channel.shutdownNow();
            events.ended(this, code, why, leader);
        }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<AgentMessage> stream) {
        requests = stream;
    }

    @Override
    public void onNext(CoordinatorMessage message) {
        if (!ended) {
            events.message(this, message);
        }
    }

    @Override
    public void onError(Throwable t) {
        Status status = Status.fromThrowable(t);
        Optional<String> leader =
                Optional.ofNullable(Status.trailersFromThrowable(t)).map(trailers -> trailers.get(LEADER));
        // A rejected certificate is explained only by a deeper cause.
        String cause = Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                .map(c -> ": " + c.getMessage())
                .distinct()
                .collect(Collectors.joining());
        end(
                status.getCode(),
                status.getCode() + " "
                        + Optional.ofNullable(status.getDescription()).orElse("") + cause,
                leader);
    }

    @Override
    public void onCompleted() {
        end("the coordinator closed the stream");
    }
}
