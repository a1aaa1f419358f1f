package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.KnownCertificate;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.access.IdentityService;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Refuses calls with a revoked certificate, ends those that are open, and reports the certificates it sees. */
public final class RevocationGuard implements ServerInterceptor {
    private final AccessRecords records;
    private final Set<GuardedCall<?, ?>> open = ConcurrentHashMap.newKeySet();
    private Map<String, Revocation> enforced = Map.of();

    public RevocationGuard(AccessRecords records) {
        this.records = records;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<KnownCertificate> certificate =
                Callers.current().flatMap(caller -> Callers.certificate().map(caller::describe));
        if (certificate.isEmpty()) {
            return next.startCall(call, headers);
        }
        records.observe(certificate.get());
        GuardedCall<Q, A> guarded = new GuardedCall<>(call, certificate.get());
        // Registered before the check, so that no revocation falls between the two.
        open.add(guarded);
        if (guarded.closeIfRevoked(records.get())) {
            open.remove(guarded);
            return new ServerCall.Listener<>() {};
        }
        return guarded.guard(next.startCall(guarded, headers));
    }

    /** Ends the open calls that a new revocation covers. Called after every commit. */
    public synchronized void enforce() {
        Access access = records.get();
        if (!access.revocations().equals(enforced)) {
            enforced = access.revocations();
            // The reply to the revocation itself is still to come when admins revoke their own certificate.
            open.stream().filter(GuardedCall::streams).forEach(call -> call.closeIfRevoked(access));
        }
    }

    /** A call that another thread can close. Its service then sees it as cancelled. */
    private final class GuardedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final KnownCertificate certificate;
        private boolean closed;
        private volatile boolean revoked;

        GuardedCall(ServerCall<Q, A> call, KnownCertificate certificate) {
            super(call);
            this.certificate = certificate;
        }

        boolean streams() {
            return getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY;
        }

        synchronized boolean closeIfRevoked(Access access) {
            try {
                IdentityService.requireNotRevoked(access, certificate);
            } catch (Refusal e) {
                revoked |= !closed;
                StatusRuntimeException refusal = GrpcCalls.refused(e);
                close(refusal.getStatus(), Objects.requireNonNull(refusal.getTrailers()));
            }
            return revoked;
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!revoked) {
                super.sendHeaders(headers);
            }
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (!revoked) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                super.close(status, trailers);
            }
        }

        ServerCall.Listener<Q> guard(ServerCall.Listener<Q> service) {
            return new SimpleForwardingServerCallListener<>(service) {
                @Override
                public void onMessage(Q message) {
                    if (!revoked) {
                        super.onMessage(message);
                    }
                }

                @Override
                public void onHalfClose() {
                    // A client can open a call and delay its request until after the revocation.
                    if (!closeIfRevoked(records.get())) {
                        super.onHalfClose();
                    }
                }

                @Override
                public void onComplete() {
                    open.remove(GuardedCall.this);
                    if (revoked) {
                        super.onCancel();
                    } else {
                        super.onComplete();
                    }
                }

                @Override
                public void onCancel() {
                    open.remove(GuardedCall.this);
                    super.onCancel();
                }
            };
        }
    }
}
