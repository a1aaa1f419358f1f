package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.port.Leadership;
import dev.rota.coordinator.security.Identity;
import dev.rota.internal.KnownCoordinators;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/** Adds the addresses of all coordinators to the leader's responses to operators. */
public final class AddressAnnouncement implements ServerInterceptor {
    private final Leadership leadership;

    public AddressAnnouncement(Leadership leadership) {
        this.leadership = leadership;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (Callers.current().filter(Identity.Operator.class::isInstance).isEmpty() || !leadership.leads()) {
            return next.startCall(call, headers);
        }
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata response) {
                        response.put(KnownCoordinators.HEADER, String.join(",", leadership.addresses()));
                        super.sendHeaders(response);
                    }
                },
                headers);
    }
}
