package dev.rota.cli;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.rota.wire.operator.v1.OperatorGrpc;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Remembers what it was asked, and fails when told to. */
public abstract class RecordingOperator extends OperatorGrpc.OperatorImplBase {
    private final List<Message> requests = Collections.synchronizedList(new ArrayList<>());
    private Optional<RuntimeException> failure = Optional.empty();
    private long received;

    /** All requests so far. */
    public List<Message> requests() {
        return List.copyOf(requests);
    }

    /** The only request of a type. */
    public <M extends Message> M request(Class<M> type) {
        List<M> found =
                requests.stream().filter(type::isInstance).map(type::cast).toList();
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " requests of " + type.getSimpleName() + " in " + requests);
        }
        return found.get(0);
    }

    /** Bytes of files received so far. */
    public long received() {
        return received;
    }

    /** From now on every call fails. */
    public void failing(Status status, String rotaCode) {
        failure = Optional.of(refusal(status, rotaCode));
    }

    public static RuntimeException refusal(Status status, String rotaCode) {
        Metadata trailers = new Metadata();
        if (!rotaCode.isEmpty()) {
            trailers.put(Metadata.Key.of("rota-code", Metadata.ASCII_STRING_MARSHALLER), rotaCode);
        }
        return status.asRuntimeException(trailers);
    }

    /** From now on another coordinator leads: every call is sent there; empty: nobody does. */
    public void sendsTo(String leader) {
        failure = Optional.of(notLeader(leader));
    }

    /** From now on every call is answered. */
    public void leads() {
        failure = Optional.empty();
    }

    static RuntimeException notLeader(String leader) {
        Metadata trailers = new Metadata();
        trailers.put(Metadata.Key.of("rota-code", Metadata.ASCII_STRING_MARSHALLER), "NOT_LEADER");
        if (!leader.isEmpty()) {
            trailers.put(Metadata.Key.of("rota-leader", Metadata.ASCII_STRING_MARSHALLER), leader);
        }
        return Status.UNAVAILABLE.withDescription("another one leads").asRuntimeException(trailers);
    }

    Optional<RuntimeException> failure() {
        return failure;
    }

    void asked(Message request) {
        requests.add(request);
    }

    <T> void answer(Message request, T answer, StreamObserver<T> observer) {
        requests.add(request);
        if (failure.isPresent()) {
            observer.onError(failure.get());
        } else {
            observer.onNext(answer);
            observer.onCompleted();
        }
    }

    /** Takes files in pieces: headers are requests, bytes are only counted. */
    <Q extends Message, A> StreamObserver<Q> upload(
            Optional<RuntimeException> refusal, Supplier<A> answer, StreamObserver<A> observer) {
        return new StreamObserver<>() {
            private boolean refused;

            @Override
            public void onNext(Q piece) {
                piece.getAllFields().values().forEach(body -> {
                    if (body instanceof ByteString data) {
                        received += data.size();
                    } else if (body instanceof Message description) {
                        requests.add(description);
                    }
                });
                if (!refused && refusal.isPresent()) {
                    refused = true;
                    observer.onError(refusal.get());
                }
            }

            @Override
            public void onError(Throwable thrown) {}

            @Override
            public void onCompleted() {
                if (!refused) {
                    observer.onNext(answer.get());
                    observer.onCompleted();
                }
            }
        };
    }
}
