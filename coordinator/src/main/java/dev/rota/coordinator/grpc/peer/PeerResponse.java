package dev.rota.coordinator.grpc.peer;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Receives the single response of a call to another coordinator. */
final class PeerResponse<T> implements StreamObserver<T> {
    private final CompletableFuture<T> answer;
    private final Function<Throwable, Exception> failure;

    PeerResponse(CompletableFuture<T> answer, Function<Throwable, Exception> failure) {
        this.answer = answer;
        this.failure = failure;
    }

    @Override
    public void onNext(T value) {
        answer.complete(value);
    }

    @Override
    public void onError(Throwable thrown) {
        answer.completeExceptionally(failure.apply(thrown));
    }

    @Override
    public void onCompleted() {
        // onNext has already delivered the response.
    }
}
