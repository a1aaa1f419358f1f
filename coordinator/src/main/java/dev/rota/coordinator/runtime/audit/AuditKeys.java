package dev.rota.coordinator.runtime.audit;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.domain.audit.AuditEvent;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;

/** Derives the keys under which reports are merged into one audit event. */
final class AuditKeys {
    private static final int LENGTH = 32;

    private AuditKeys() {}

    /** Retries share a key. Another caller, or another request under the same id, does not. */
    static String of(AuditEvent.Origin origin, AuditEvent.Request request, long attempt) {
        return hash(
                origin.role(),
                origin.actor().isEmpty() ? origin.source() : origin.actor(),
                request.action(),
                request.summary(),
                request.id().isEmpty() ? "attempt " + attempt : "id " + request.id());
    }

    /** Rejections that are alike share a key for an hour. */
    static String ofRepeats(AuditEvent e) {
        return hash(
                e.origin().toString(),
                e.request().toString(),
                e.result().toString(),
                e.at().truncatedTo(ChronoUnit.HOURS).toString());
    }

    private static String hash(String... parts) {
        return Digest.sha256(String.join("\n", parts).getBytes(StandardCharsets.UTF_8))
                .substring(0, LENGTH);
    }
}
