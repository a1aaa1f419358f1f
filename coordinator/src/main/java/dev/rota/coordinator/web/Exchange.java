package dev.rota.coordinator.web;

import com.google.common.net.InetAddresses;
import com.google.protobuf.Message;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.audit.AuditTrail;
import dev.rota.coordinator.service.audit.AuditedCall;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;

/** One HTTP request, signed in or not, and its reporting to the audit log. */
final class Exchange {
    /** The prefix makes browsers refuse a cookie that is not Secure, or that another host has set. */
    static final String COOKIE = "__Host-rota";

    private final Request request;
    private final Fields fields;
    private final AuditTrail trail;
    private Runnable whenSent = () -> {};

    /** {@code fields} are the form of a POST, and the query of any other request. */
    Exchange(Request request, Fields fields, AuditTrail trail) {
        this.request = request;
        this.fields = fields;
        this.trail = trail;
    }

    /** Sets what runs once the response is sent or has failed. */
    void whenSent(Runnable task) {
        whenSent = task;
    }

    void sent() {
        whenSent.run();
    }

    String method() {
        return request.getMethod();
    }

    String path() {
        return Request.getPathInContext(request);
    }

    /** The path and query as the browser sent them. */
    String target() {
        return request.getHttpURI().getPathQuery();
    }

    /** Empty if absent. */
    String field(String name) {
        return text(name).strip();
    }

    /** A field with its blank lines and indentation. */
    String text(String name) {
        return Objects.requireNonNullElse(fields.getValue(name), "");
    }

    /** Empty if absent. */
    String header(String name) {
        return Objects.requireNonNullElse(request.getHeaders().get(name), "");
    }

    /** The session cookie; empty if absent. */
    String cookie() {
        return cookie(COOKIE);
    }

    /** Empty if absent. */
    String cookie(String name) {
        return Request.getCookies(request).stream()
                .filter(cookie -> cookie.getName().equals(name))
                .map(HttpCookie::getValue)
                .findFirst()
                .orElse("");
    }

    /** Runs a change and records it in the audit log, named like the gRPC method that does the same. */
    <T> T audited(Optional<Identity> caller, String method, Message asked, Futures.Refusable<T> change) throws Refusal {
        AuditedCall call = trail.call(caller, source(), "console", method);
        try {
            call.request(asked);
            T result = change.get();
            if (result instanceof Message response) {
                call.response(response);
            }
            call.succeeded();
            return result;
        } catch (Refusal | RuntimeException e) {
            call.failed(e);
            throw e;
        }
    }

    /** Records a request that was denied before it reached a service, and returns the refusal. */
    Refusal denied(Optional<Identity> caller, String method, String why) {
        trail.call(caller, source(), "console", method).failed(AuditEvent.Outcome.DENIED, "PERMISSION_DENIED", why);
        return new Refusal(Refusal.Kind.DENIED, why);
    }

    private String source() {
        return request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress remote
                ? InetAddresses.toAddrString(remote.getAddress()) + " (console)"
                : "console";
    }

    /** Waits for a service, each of which limits its own time. */
    static <T> T await(CompletableFuture<T> result) throws Refusal {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (Futures.cause(e) instanceof Refusal refusal) {
                throw refusal;
            }
            throw e;
        }
    }
}
