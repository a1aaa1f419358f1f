package dev.rota.cli.client;

import dev.rota.internal.KnownCoordinators;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the coordinators' addresses from the headers of responses. Thread-safe. */
final class AnnouncedCoordinators implements ClientInterceptor {
    private volatile Optional<List<String>> latest = Optional.empty();

    Optional<List<String>> latest() {
        return latest;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata request) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onHeaders(Metadata headers) {
                                String addresses = headers.get(KnownCoordinators.HEADER);
                                if (addresses != null) {
                                    latest = Optional.of(Stream.of(addresses.split(",", -1))
                                            .filter(KnownCoordinators::isAddress)
                                            .toList());
                                }
                                super.onHeaders(headers);
                            }
                        },
                        request);
            }
        };
    }
}
