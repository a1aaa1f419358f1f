package dev.rota.coordinator.grpc.transport;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.Leadership;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** Builds the error that redirects an agent to the leader. */
public final class LeaderRedirect {
    /** Trailer that says where the leader is, {@code host:port}. */
    public static final Metadata.Key<String> LEADER = Metadata.Key.of("rota-leader", Metadata.ASCII_STRING_MARSHALLER);

    private LeaderRedirect() {}

    /** Ends a call that only the leader serves. */
    public static StatusRuntimeException toLeader(Leadership leadership) {
        String name = leadership.leads() ? "" : leadership.leaderName();
        String address = name.isEmpty() ? "" : leadership.leaderAddress();
        Metadata trailers = new Metadata();
        trailers.put(GrpcCalls.CODE, RefusalCode.NOT_LEADER.name());
        if (!address.isEmpty()) {
            trailers.put(LEADER, address);
        }
        String sentence = name.isEmpty()
                ? "there is no leader at the moment"
                : name + " is the leader" + (address.isEmpty() ? "" : ", at " + address);
        return Status.UNAVAILABLE.withDescription(sentence).asRuntimeException(trailers);
    }
}
