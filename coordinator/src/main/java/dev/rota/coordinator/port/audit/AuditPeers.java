package dev.rota.coordinator.port.audit;

import dev.rota.coordinator.domain.audit.AuditEvent;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends audit events to another coordinator. */
public interface AuditPeers {
    /** Completes when the leader has committed the events. */
    CompletableFuture<Void> forward(String leader, List<AuditEvent> events);
}
