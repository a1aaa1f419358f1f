package dev.rota.coordinator.grpc.peer;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;

/** One request to another coordinator. */
@FunctionalInterface
interface PeerCall<T> {
    void start(Channel channel, StreamObserver<T> answer);
}
