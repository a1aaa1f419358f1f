package dev.rota.coordinator.service.console;

import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.Account;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.security.RoleGrant;
import java.time.Instant;
import java.util.Optional;

/** Applies the identity provider's answers to the accounts, and to the sessions and revocations that follow from them. */
public final class AccountChanges {
    private static final String PROVIDER = "the identity provider";

    private AccountChanges() {}

    /** The name under which Rota knows, or will know, a user. */
    static String name(Access access, Person person) {
        return access.account(person.issuer(), person.subject())
                .map(Account::name)
                .orElseGet(() -> access.freeName(person.name()));
    }

    /** Stores an answer. A user who has lost any right is revoked, so that nothing which they began with it continues. */
    public static Registry confirmed(Registry before, Person person, Instant now) {
        String name = name(before.access(), person);
        Principal operator = Principal.operator(name);
        Optional<Account> known = before.access().account(name);
        String role = person.grant().map(RoleGrant::label).orElse("");
        Account account = known.map(old -> old.answered(person.name(), role, person.refreshToken(), now))
                .orElseGet(() -> new Account(
                        name, person.issuer(), person.subject(), now, person.name(), role, person.refreshToken(), now));
        Access access = before.access().with(account);
        Optional<RoleGrant> lost = known.flatMap(old -> RoleGrant.parse(old.role()))
                .filter(old ->
                        person.grant().filter(grant -> grant.includes(old)).isEmpty());
        if (lost.isPresent()) {
            access = access.revoking(
                    operator, PROVIDER, "no longer has the role " + lost.get().label(), now);
        }
        // The sessions that are older than the account may be those of another person.
        return known.isPresent()
                ? before.withAccess(access)
                : before.withAccess(access).withConsole(before.console().without(operator));
    }

    /** Ends a user's rights until they sign in again. This is no revocation, because a provider refuses an expired token just as it refuses a disabled person. */
    public static Registry ended(Registry before, Account account) {
        return before.withAccess(before.access().with(account.ended()))
                .withConsole(before.console().without(Principal.operator(account.name())));
    }
}
