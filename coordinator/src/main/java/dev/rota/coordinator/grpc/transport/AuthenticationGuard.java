package dev.rota.coordinator.grpc.transport;

import dev.rota.wire.enrollment.v1.EnrollmentGrpc;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Ends every call without an identity, except for enrolment. */
final class AuthenticationGuard implements ServerInterceptor {
    /** Anyone can start such a call, and each may buffer a message of the maximum size. */
    private static final int MAX_ENROLMENTS = 32;

    private final Semaphore enrolments = new Semaphore(MAX_ENROLMENTS);

    /** Whether a service needs no certificate. */
    static boolean isOpen(@Nullable String service) {
        return EnrollmentGrpc.SERVICE_NAME.equals(service);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (Callers.current().isPresent()) {
            return next.startCall(call, headers);
        }
        if (!isOpen(call.getMethodDescriptor().getServiceName())) {
            return refuse(
                    call,
                    Status.UNAUTHENTICATED.withDescription(
                            Callers.certificate().isPresent()
                                    ? "the certificate contains no Rota identity; use one created by rota-coordinator issue"
                                    : "this request needs a client certificate"));
        }
        if (!enrolments.tryAcquire()) {
            return refuse(call, Status.UNAVAILABLE.withDescription("too many enrolments are in progress"));
        }
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onComplete() {
                enrolments.release();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                enrolments.release();
                super.onCancel();
            }
        };
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
