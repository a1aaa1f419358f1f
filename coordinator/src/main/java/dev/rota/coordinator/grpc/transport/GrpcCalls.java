package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.stream.Subscriber;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.coordinator.service.stream.Upload;
import dev.rota.wire.operator.v1.Remedy;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adapts the futures, uploads, subscriptions and refusals of the service layer to gRPC calls. */
public final class GrpcCalls {
    /** Trailer with the stable code of a refusal. */
    public static final Metadata.Key<String> CODE = Metadata.Key.of("rota-code", Metadata.ASCII_STRING_MARSHALLER);

    /** A status travels in the trailers, and clients accept 8 KB of those. */
    private static final int MAX_DESCRIPTION_BYTES = 7_000;

    private static final Metadata.Key<byte[]> REMEDY =
            Metadata.Key.of("rota-remedy-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Logger LOG = LoggerFactory.getLogger(GrpcCalls.class);

    private GrpcCalls() {}

    public static <Q, A> void unary(
            Q request, StreamObserver<A> to, BiFunction<Identity, Q, CompletableFuture<A>> method) {
        reply(to, method.apply(Callers.require(), request));
    }

    public static <A> void reply(StreamObserver<A> to, CompletableFuture<A> response) {
        end(to, response.thenAccept(to::onNext));
    }

    private static void end(StreamObserver<?> to, CompletableFuture<?> completion) {
        var unused = completion.whenComplete((done, failure) -> {
            if (failure == null) {
                to.onCompleted();
            } else if (!completion.isCancelled()) {
                to.onError(failed(failure));
            }
        });
    }

    /** A service method with a streamed response. */
    public interface Streaming<Q, A> {
        Subscription open(Identity caller, Q request, Subscriber<A> subscriber) throws Refusal;
    }

    public static <Q, A> void stream(Q request, StreamObserver<A> to, Streaming<Q, A> method) {
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) to;
        try {
            Subscription subscription = method.open(Callers.require(), request, new Subscriber<A>() {
                @Override
                public void send(A message) {
                    call.onNext(message);
                }

                @Override
                public boolean ready() {
                    return call.isReady();
                }
            });
            call.setOnReadyHandler(subscription::resume);
            call.setOnCancelHandler(subscription::cancel);
            end(to, subscription.completion());
        } catch (Refusal e) {
            to.onError(refused(e));
        }
    }

    /** A service method with a streamed request. */
    public interface Uploading<Q, A> {
        Upload<Q, A> open(Identity caller) throws Refusal;
    }

    public static <Q, A> StreamObserver<Q> upload(StreamObserver<A> to, Uploading<Q, A> method) {
        try {
            return new UploadObserver<>(method.open(Callers.require()), to);
        } catch (Refusal e) {
            to.onError(refused(e));
            return new IgnoringObserver<>();
        }
    }

    private static final class UploadObserver<Q, A> implements StreamObserver<Q> {
        private final Upload<Q, A> upload;
        private final StreamObserver<A> to;
        private boolean ended;

        UploadObserver(Upload<Q, A> upload, StreamObserver<A> to) {
            this.upload = upload;
            this.to = to;
        }

        @Override
        public void onNext(Q piece) {
            try {
                if (!ended) {
                    upload.accept(piece);
                }
            } catch (Refusal | RuntimeException e) {
                fail(e);
            }
        }

        @Override
        public void onCompleted() {
            try {
                if (!ended) {
                    reply(to, upload.finish());
                    ended = true;
                }
            } catch (Refusal | RuntimeException e) {
                fail(e);
            }
        }

        @Override
        public void onError(Throwable cause) {
            if (!ended) {
                ended = true;
                upload.abort();
            }
        }

        private void fail(Exception e) {
            onError(e);
            to.onError(failed(e));
        }
    }

    static StatusRuntimeException failed(Throwable failure) {
        Throwable cause = Futures.cause(failure);
        if (cause instanceof Refusal r) {
            return refused(r);
        }
        if (cause instanceof StatusRuntimeException s) {
            return s;
        }
        LOG.error("a request failed unexpectedly", cause);
        return Status.INTERNAL
                .withDescription("internal error in the coordinator: " + cause + "; see its log")
                .asRuntimeException();
    }

    static StatusRuntimeException refused(Refusal e) {
        Metadata trailers = new Metadata();
        if (!e.code().isEmpty()) {
            trailers.put(CODE, e.code());
        }
        if (!e.leader().isEmpty()) {
            trailers.put(LeaderRedirect.LEADER, e.leader());
        }
        String description = fitted(String.valueOf(e.getMessage()));
        // Binary trailers are sent in Base64, and share the limit with the description.
        e.remedy()
                .map(Remedy::toByteArray)
                .filter(bytes -> bytes.length * 4 / 3 + encodedSize(description) < MAX_DESCRIPTION_BYTES)
                .ifPresent(bytes -> trailers.put(REMEDY, bytes));
        return status(e.kind()).withDescription(description).asRuntimeException(trailers);
    }

    /** Omits the middle of a message that a client would reject. Its end usually holds the advice. */
    private static String fitted(String message) {
        String text = message;
        int kept = Math.min(message.length(), MAX_DESCRIPTION_BYTES);
        while (encodedSize(text) > MAX_DESCRIPTION_BYTES) {
            kept /= 2;
            text = message.substring(0, kept - kept / 2) + " [" + (message.length() - kept) + " characters omitted] "
                    + message.substring(message.length() - kept / 2);
        }
        return text;
    }

    /** The size after gRPC's percent-encoding. */
    private static int encodedSize(String text) {
        int size = 0;
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            size += b < ' ' || b >= '~' || b == '%' ? 3 : 1;
        }
        return size;
    }

    private static Status status(Refusal.Kind kind) {
        return switch (kind) {
            case DENIED -> Status.PERMISSION_DENIED;
            case USAGE -> Status.INVALID_ARGUMENT;
            case NOT_FOUND -> Status.NOT_FOUND;
            case REFUSED -> Status.FAILED_PRECONDITION;
            case UNAVAILABLE -> Status.UNAVAILABLE;
        };
    }
}
