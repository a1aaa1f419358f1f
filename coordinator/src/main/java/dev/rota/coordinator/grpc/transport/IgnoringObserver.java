package dev.rota.coordinator.grpc.transport;

import io.grpc.stub.StreamObserver;

/** Discards the messages of a rejected streaming call. */
public final class IgnoringObserver<T> implements StreamObserver<T> {
    @Override
    public void onNext(T message) {
        // The call is over.
    }

    @Override
    public void onError(Throwable cancelled) {
        // The call is over.
    }

    @Override
    public void onCompleted() {
        // The call is over.
    }
}
