package dev.rota.coordinator.service.console;

import dev.rota.coordinator.security.RoleGrant;
import java.util.Optional;

/**
 * What the identity provider says about a user whom it has authenticated.
 *
 * @param name with the prefix; it may change, unlike the issuer and the subject
 * @param grant empty if none of their groups has a role
 * @param refreshToken empty if the provider has issued none
 */
public record Person(String issuer, String subject, String name, Optional<RoleGrant> grant, String refreshToken) {
    /** Omits the token. */
    @Override
    public String toString() {
        return name;
    }
}
