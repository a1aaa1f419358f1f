package dev.rota.coordinator.security;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** An operator's permission level. Each role includes the preceding ones. */
public enum Role {
    /** May read everything and change nothing. */
    VIEWER,
    /** May add, withdraw and remove releases, import notes, plan, apply, pause, resume, abort and retry. */
    OPERATOR,
    /** May also override safeguards and administer the installation. */
    ADMIN;

    /** The word in certificates and on the command line. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether this role may do what {@code required} may do. */
    public boolean includes(Role required) {
        return compareTo(required) >= 0;
    }

    /** The role with that label, if there is one. */
    public static Optional<Role> of(String label) {
        return Arrays.stream(values())
                .filter(role -> role.label().equals(label))
                .findFirst();
    }
}
