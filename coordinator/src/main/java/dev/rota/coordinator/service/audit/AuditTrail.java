package dev.rota.coordinator.service.audit;

import dev.rota.coordinator.runtime.audit.AuditRecorder;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.security.Identity;
import java.util.Optional;

/** The entry to the audit log for every transport, which reports each call to it. Thread-safe. */
public final class AuditTrail {
    private final AuditRecorder recorder;
    private final AuditTargets targets;

    public AuditTrail(AuditRecorder recorder, StateReader state) {
        this.recorder = recorder;
        this.targets = new AuditTargets(state);
    }

    /**
     * Starts following a call, before the caller is authorised.
     *
     * @param source the caller's address
     * @param service the full name of the method's service
     */
    public AuditedCall call(Optional<Identity> caller, String source, String service, String method) {
        return new AuditedCall(recorder, targets, caller, source, method, AuditedMethods.changes(service, method));
    }
}
