package dev.rota.coordinator.grpc.audit;

import io.grpc.BindableService;
import java.util.List;

/** The gRPC services of this package. */
public record AuditEndpoints(AuditEndpoint audit, ApprovalEndpoint approvals, PeerRecordsEndpoint peers) {
    public List<BindableService> all() {
        return List.of(audit, approvals, peers);
    }
}
