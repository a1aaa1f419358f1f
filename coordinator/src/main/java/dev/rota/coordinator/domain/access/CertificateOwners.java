package dev.rota.coordinator.domain.access;

import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import java.util.Map;

/**
 * Tells whether two operators' names belong to one person.
 *
 * @param accounts the account at the identity provider, by the name in an operator's certificate; an empty name if the certificate's holder has no account
 */
public record CertificateOwners(Map<String, String> accounts) {
    public static final CertificateOwners NONE = new CertificateOwners(Map.of());

    /** How two names are related. */
    public enum Relation {
        SAME,
        DIFFERENT,
        /** One is a certificate that is not listed, and the other an account. */
        UNKNOWN
    }

    public Relation compare(String a, String b) {
        if (person(a).equalsIgnoreCase(person(b))) {
            return Relation.SAME;
        }
        boolean automatic = a.equals(ReleasePolicy.AUTHOR) || b.equals(ReleasePolicy.AUTHOR);
        if (automatic || ProviderNames.valid(a) == ProviderNames.valid(b)) {
            return Relation.DIFFERENT;
        }
        return accounts.containsKey(ProviderNames.valid(a) ? b : a) ? Relation.DIFFERENT : Relation.UNKNOWN;
    }

    private String person(String name) {
        String account = accounts.getOrDefault(name, "");
        // A second account of one name may be the same person's, as after a move to another issuer.
        return ProviderNames.withoutNumber(account.isEmpty() ? name : ProviderNames.PREFIX + account);
    }
}
