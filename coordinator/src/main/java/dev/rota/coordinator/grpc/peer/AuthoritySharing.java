package dev.rota.coordinator.grpc.peer;

import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.AuthorityStore;
import dev.rota.wire.peer.v1.AuthorityKey;
import dev.rota.wire.peer.v1.AuthoritySharingGrpc;
import dev.rota.wire.peer.v1.GetAuthorityKeyRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the key of the certificate authority between the coordinators, so that any leader can issue certificates. */
public final class AuthoritySharing extends AuthoritySharingGrpc.AuthoritySharingImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(AuthoritySharing.class);
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    private final AuthorityStore store;
    private final CoordinatorMembers members;
    private final PeerClients clients;

    public AuthoritySharing(AuthorityStore store, CoordinatorMembers members, PeerClients clients) {
        this.store = store;
        this.members = members;
        this.clients = clients;
    }

    @Override
    public void getAuthorityKey(GetAuthorityKeyRequest request, StreamObserver<AuthorityKey> to) {
        try {
            String caller = Callers.requireCoordinator();
            if (members.all().stream().noneMatch(member -> member.name().equals(caller))) {
                throw Status.PERMISSION_DENIED
                        .withDescription("coordinator " + caller + " is not a member")
                        .asRuntimeException();
            }
            Authority authority = store.authority().orElseThrow(Status.NOT_FOUND::asRuntimeException);
            LOG.info("sending the key of the certificate authority to coordinator {}", caller);
            to.onNext(AuthorityKey.newBuilder().setPem(authority.keyPem()).build());
            to.onCompleted();
        } catch (StatusRuntimeException refused) {
            to.onError(refused);
        }
    }

    /** Asks the other coordinators for the key, if this one lacks it. Blocks. */
    public void fetchIfMissing() {
        for (Journal.Member member : members.all()) {
            if (!member.connected() || member.name().equals(members.own()) || !store.lacksCopy()) {
                continue;
            }
            try {
                store.install(AuthoritySharingGrpc.newBlockingStub(clients.channel(member.name()))
                        .withDeadlineAfter(CALL_LIMIT)
                        .getAuthorityKey(GetAuthorityKeyRequest.getDefaultInstance())
                        .getPem());
                LOG.info("received the key of the certificate authority from coordinator {}", member.name());
            } catch (StatusRuntimeException | IOException e) {
                LOG.debug("no key of the certificate authority from {}: {}", member.name(), e.toString());
            }
        }
    }
}
