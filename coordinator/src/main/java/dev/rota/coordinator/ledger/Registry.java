package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.inventory.InventoryChanges;

/** The administrative part of the replicated state, which rollouts never change. Immutable. */
public record Registry(Access access, InventoryChanges inventory) {
    public static final Registry EMPTY = new Registry(Access.NONE, InventoryChanges.NONE);

    public Registry with(Access changed) {
        return new Registry(changed, inventory);
    }

    public Registry with(InventoryChanges changed) {
        return new Registry(access, changed);
    }
}
