package dev.rota.coordinator.grpc.audit;

import com.google.common.net.InetAddresses;
import com.google.protobuf.Message;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.grpc.transport.Callers;
import dev.rota.coordinator.grpc.transport.GrpcCalls;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.audit.AuditTrail;
import dev.rota.coordinator.service.audit.AuditedCall;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports every call of every service to the {@link AuditTrail}. It must precede the interceptors that deny calls. */
public final class AuditInterceptor implements ServerInterceptor {
    private final AuditTrail trail;

    public AuditInterceptor(AuditTrail trail) {
        this.trail = trail;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        AuditedCall audit = trail.call(
                Callers.current(),
                source(call),
                String.valueOf(method.getServiceName()),
                String.valueOf(method.getBareMethodName()));
        Responses<Q, A> responses = new Responses<>(call, audit);
        return new Requests<>(next.startCall(responses, headers), responses, audit);
    }

    private static String source(ServerCall<?, ?> call) {
        SocketAddress address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return address instanceof InetSocketAddress remote && remote.getAddress() != null
                ? InetAddresses.toAddrString(remote.getAddress())
                : "local";
    }

    private static final class Responses<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final AuditedCall audit;

        Responses(ServerCall<Q, A> call, AuditedCall audit) {
            super(call);
            this.audit = audit;
        }

        @Override
        public void sendMessage(A message) {
            if (message instanceof Message response) {
                audit.response(response);
            }
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (status.isOk()) {
                audit.succeeded();
            } else {
                String code = Objects.requireNonNullElse(
                        trailers.get(GrpcCalls.CODE), status.getCode().name());
                // A revocation ends a stream whose handler may still commit.
                boolean interrupted = RefusalCode.REVOKED.matches(code)
                        && getMethodDescriptor().getType() != MethodDescriptor.MethodType.UNARY
                        && audit.inProgress();
                audit.failed(
                        interrupted ? AuditEvent.Outcome.UNKNOWN : outcome(status.getCode()),
                        code,
                        Objects.requireNonNullElse(status.getDescription(), ""));
            }
            super.close(status, trailers);
        }

        private static AuditEvent.Outcome outcome(Status.Code code) {
            return switch (code) {
                case PERMISSION_DENIED, UNAUTHENTICATED -> AuditEvent.Outcome.DENIED;
                case INVALID_ARGUMENT, NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION, OUT_OF_RANGE, UNIMPLEMENTED ->
                    AuditEvent.Outcome.REFUSED;
                default -> AuditEvent.Outcome.UNKNOWN;
            };
        }
    }

    private static final class Requests<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final AuditedCall audit;
        private final MethodDescriptor.MethodType type;
        private @Nullable Q first;
        private boolean refused;
        private boolean halfClosed;

        Requests(ServerCall.Listener<Q> listener, ServerCall<Q, ?> call, AuditedCall audit) {
            super(listener);
            this.call = call;
            this.audit = audit;
            this.type = call.getMethodDescriptor().getType();
        }

        @Override
        public void onMessage(Q message) {
            if (first == null) {
                first = message;
                // A single request reaches its handler only with the half-close, for which a client can make us wait.
                if (!type.clientSendsOneMessage()) {
                    report();
                }
            }
            deliver(() -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            halfClosed = true;
            report();
            deliver(super::onHalfClose);
        }

        private void report() {
            try {
                if (first instanceof Message request) {
                    audit.request(request);
                }
            } catch (Refusal e) {
                refused = true;
                call.close(Status.UNAVAILABLE.withDescription(e.getMessage()), new Metadata());
            }
        }

        /** When a handler throws, gRPC ends the call without passing the interceptors. */
        private void deliver(Runnable handler) {
            try {
                if (!refused) {
                    handler.run();
                }
            } catch (RuntimeException e) {
                audit.failed(
                        AuditEvent.Outcome.UNKNOWN, Status.Code.INTERNAL.name(), "the request failed unexpectedly");
                throw e;
            }
        }

        @Override
        public void onCancel() {
            // A handler with a single response continues once it has the whole request, and still closes the call.
            if (!type.serverSendsOneMessage()) {
                audit.failed(AuditEvent.Outcome.UNKNOWN, Status.Code.CANCELLED.name(), "the caller went away");
            } else if (!halfClosed) {
                audit.failed(AuditEvent.Outcome.REFUSED, Status.Code.CANCELLED.name(), "the upload was incomplete");
            }
            super.onCancel();
        }
    }
}
