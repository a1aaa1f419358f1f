package dev.rota.coordinator.security;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/** An operator's permission level. Each role includes the preceding ones. */
public enum Role implements Labelled {
    /** May read everything and change nothing. */
    VIEWER,
    /** May add, withdraw and remove releases, import notes, plan, apply, pause, resume, abort and retry. */
    OPERATOR,
    /** May also override safeguards and administer the installation. */
    ADMIN;

    /** Whether this role may do what {@code required} may do. */
    public boolean includes(Role required) {
        return compareTo(required) >= 0;
    }

    /** The role with that label, if there is one. */
    public static Optional<Role> of(String label) {
        return Labelled.find(values(), label);
    }
}
