package dev.rota.coordinator.ledger;

import dev.rota.coordinator.domain.access.Access;

/** The administrative part of the replicated state, which rollouts never change. Immutable. */
public record Registry(Access access) {
    public static final Registry EMPTY = new Registry(Access.NONE);

    public Registry with(Access changed) {
        return new Registry(changed);
    }
}
