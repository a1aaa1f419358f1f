package dev.rota.coordinator.grpc.transport;

import dev.rota.coordinator.security.Identity;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Provides and authorizes the current caller's identity. Valid only on the thread serving the call. */
public final class Callers {
    /** Set by {@link IdentityInterceptor} for every call. */
    public static final Context.Key<Identity> IDENTITY = Context.key("rota-identity");

    static final Context.Key<X509Certificate> CERTIFICATE = Context.key("rota-certificate");

    private Callers() {}

    /** The caller's verified certificate; empty outside of a call, and for an enrolment. */
    public static Optional<X509Certificate> certificate() {
        return Optional.ofNullable(CERTIFICATE.get());
    }

    /** The caller; empty outside of a call. */
    public static Optional<Identity> current() {
        return Optional.ofNullable(IDENTITY.get());
    }

    /** The time until the call's deadline; zero if it has none. */
    public static Duration timeLeft() {
        Deadline deadline = Context.current().getDeadline();
        return Duration.ofSeconds(deadline == null ? 0 : Math.max(0, deadline.timeRemaining(TimeUnit.SECONDS)));
    }

    /**
     * The node of the calling agent.
     *
     * @throws StatusRuntimeException PERMISSION_DENIED, naming the caller
     */
    public static String requireAgent() {
        Identity caller = require();
        if (caller instanceof Identity.Agent agent) {
            return agent.node();
        }
        throw denied(caller + " may not do this; only agents may");
    }

    /**
     * The name of the calling coordinator.
     *
     * @throws StatusRuntimeException PERMISSION_DENIED, naming the caller
     */
    public static String requireCoordinator() {
        Identity caller = require();
        if (caller instanceof Identity.Coordinator coordinator) {
            return coordinator.name();
        }
        throw denied(caller + " may not do this; only coordinators may");
    }

    /**
     * Requires the caller to be an agent or a coordinator.
     *
     * @return whether it is an agent
     * @throws StatusRuntimeException PERMISSION_DENIED, naming the caller
     */
    public static boolean requireAgentOrCoordinator() {
        return !(require() instanceof Identity.Coordinator) && !requireAgent().isEmpty();
    }

    /** The authenticated caller, whom the service layer authorizes. */
    static Identity require() {
        return current()
                .orElseThrow(() -> Status.UNAUTHENTICATED
                        .withDescription("the caller is not authenticated")
                        .asRuntimeException());
    }

    private static StatusRuntimeException denied(String message) {
        return Status.PERMISSION_DENIED.withDescription(message).asRuntimeException();
    }
}
