package dev.rota.coordinator.service.audit;

import com.google.protobuf.Message;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.domain.audit.AuditEvent;
import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.wire.enrollment.v1.EnrollRequest;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.operator.v1.ScriptAnswer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows one call for the audit log. A change is recorded however it ends, anything else only if it is denied. The transport calls
 * {@link #request} before the handler, and ends every call with {@link #succeeded} or {@link #failed}; only the first end counts.
 * Thread-safe.
 */
public final class AuditedCall {
    private static final int MAX_DETAIL = 500;

    private final AuditRecorder recorder;
    private final AuditTargets targets;
    private final Optional<Identity> caller;
    private final String source;
    private final String method;
    private final boolean changing;

    private @Nullable Message request;
    private @Nullable Message response;
    private @Nullable AuditEvent opened;
    private boolean ended;

    AuditedCall(
            AuditRecorder recorder,
            AuditTargets targets,
            Optional<Identity> caller,
            String source,
            String method,
            boolean changing) {
        this.recorder = recorder;
        this.targets = targets;
        this.caller = caller;
        this.source = source;
        this.method = method;
        this.changing = changing;
    }

    /**
     * Reports the request, or the first message of an upload, just before the handler sees it.
     *
     * @throws Refusal if the handler must not run
     */
    public synchronized void request(Message first) throws Refusal {
        if (request != null || ended) {
            return;
        }
        request = first;
        if (changing && !AuditedMethods.isPreview(first)) {
            AuditEvent event = event();
            recorder.begin(event);
            opened = event;
        }
    }

    /** Reports a response; the first one counts. */
    public synchronized void response(Message message) {
        if (opened != null && response == null) {
            response = message;
        }
    }

    /** Whether the handler was given a change and has not ended the call. */
    public synchronized boolean inProgress() {
        return opened != null && !ended;
    }

    public synchronized void succeeded() {
        if (response instanceof ScriptAnswer answer && !answer.hasRun() && answer.getProblemsCount() > 0) {
            failed(
                    AuditEvent.Outcome.REFUSED,
                    answer.getProblems(0).getCode(),
                    answer.getProblems(0).getSentence());
        } else if (response instanceof IssuedCertificate issued) {
            String token = request instanceof EnrollRequest enroll
                    ? " with token " + JoinToken.id(Digest.sha256(enroll.getToken()))
                    : "";
            end(new AuditEvent.Result(AuditEvent.Outcome.DONE, "", "certificate for " + issued.getName() + token));
        } else {
            end(AuditEvent.Result.DONE);
        }
    }

    public synchronized void failed(AuditEvent.Outcome outcome, String code, String detail) {
        end(new AuditEvent.Result(outcome, code, RequestSummary.clean(detail, MAX_DETAIL)));
    }

    /** Ends the call with a refusal, or with an internal error. */
    public void failed(Throwable cause) {
        if (!(cause instanceof Refusal no)) {
            failed(AuditEvent.Outcome.UNKNOWN, "INTERNAL", "the request failed unexpectedly");
            return;
        }
        AuditEvent.Outcome outcome = switch (no.kind()) {
            case DENIED -> AuditEvent.Outcome.DENIED;
            case USAGE, NOT_FOUND, REFUSED -> AuditEvent.Outcome.REFUSED;
            case UNAVAILABLE -> AuditEvent.Outcome.UNKNOWN;
        };
        failed(outcome, no.code().isEmpty() ? no.kind().name() : no.code(), String.valueOf(no.getMessage()));
    }

    private void end(AuditEvent.Result result) {
        if (ended) {
            return;
        }
        ended = true;
        if (opened != null || result.outcome() == AuditEvent.Outcome.DENIED) {
            AuditEvent event = opened == null ? event() : opened;
            AuditEvent.Target target =
                    response == null ? event.target() : AuditTargets.withResponse(event.target(), response);
            recorder.finish(event.ended(target, result));
        }
    }

    private AuditEvent event() {
        AuditEvent.Request asked = new AuditEvent.Request(
                RequestSummary.action(method, request),
                request == null ? "" : RequestSummary.of(request),
                request == null ? "" : AuditTargets.requestId(request));
        Identity who = caller.orElse(null);
        AuditEvent event;
        if (who instanceof Identity.Operator operator) {
            event = recorder.event(operator.name(), operator.grant().label(), source, asked);
        } else if (who instanceof Identity.Agent agent) {
            event = recorder.event(agent.node(), "agent", source, asked);
        } else if (who instanceof Identity.Coordinator peer) {
            event = recorder.event(peer.name(), "coordinator", source, asked);
        } else {
            event = recorder.event("", AuditEvent.Origin.ANONYMOUS, source, asked);
        }
        return request == null ? event : event.ended(targets.ofRequest(method, request), event.result());
    }
}
