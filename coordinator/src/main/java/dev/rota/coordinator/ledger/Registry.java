package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.audit.Approvals;
import dev.rota.coordinator.domain.audit.AuditLog;
import dev.rota.coordinator.domain.inventory.InventoryChanges;

/** The administrative part of the replicated state, which rollouts never change. Immutable. */
public record Registry(Access access, InventoryChanges inventory, AuditLog audit, Approvals approvals) {
    public static final Registry EMPTY =
            new Registry(Access.NONE, InventoryChanges.NONE, AuditLog.EMPTY, Approvals.NONE);

    public Registry with(Access changed) {
        return new Registry(changed, inventory, audit, approvals);
    }

    public Registry with(InventoryChanges changed) {
        return new Registry(access, changed, audit, approvals);
    }

    public Registry with(AuditLog changed) {
        return new Registry(access, inventory, changed, approvals);
    }

    public Registry with(Approvals changed) {
        return new Registry(access, inventory, audit, changed);
    }
}
