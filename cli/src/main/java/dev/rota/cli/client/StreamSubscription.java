package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads a gRPC stream with flow control, requesting one message at a time. */
final class StreamSubscription<Q, T> implements Subscription<T>, ClientResponseObserver<Q, T> {
    private final BlockingQueue<Arrival<T>> arrivals = new LinkedBlockingQueue<>();
    private final UnaryOperator<CommandFailure> onFailure;
    private @Nullable ClientCallStreamObserver<Q> call;

    /** A message, the end (neither message nor error), or an error. */
    private record Arrival<T>(@Nullable T message, @Nullable Throwable error) {}

    /** Creates a subscription. {@code onFailure} runs on the reader's thread and maps a stream failure to the one that the reader gets. */
    StreamSubscription(UnaryOperator<CommandFailure> onFailure) {
        this.onFailure = onFailure;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> stream) {
        call = stream;
        stream.disableAutoRequestWithInitial(1);
    }

    @Override
    public void onNext(T message) {
        arrivals.add(new Arrival<>(message, null));
    }

    @Override
    public void onError(Throwable error) {
        arrivals.add(new Arrival<>(null, error));
    }

    @Override
    public void onCompleted() {
        arrivals.add(new Arrival<>(null, null));
    }

    @Override
    public Received<T> next(Duration atMost) throws InterruptedException {
        Arrival<T> arrival = arrivals.poll(atMost.toNanos(), TimeUnit.NANOSECONDS);
        if (arrival == null) {
            return new Quiet<>();
        }
        if (arrival.error() != null) {
            arrivals.add(arrival);
            throw onFailure.apply(CallFailures.of(arrival.error()));
        }
        T message = arrival.message();
        if (message == null) {
            arrivals.add(arrival);
            return new Completed<>();
        }
        if (call != null) {
            call.request(1);
        }
        return new Message<>(message);
    }

    @Override
    public void close() {
        if (call != null) {
            call.cancel("subscription closed", null);
        }
    }
}
