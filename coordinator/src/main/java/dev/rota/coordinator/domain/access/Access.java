package dev.rota.coordinator.domain.access;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * The join tokens, known certificates and revocations. Immutable.
 *
 * @param tokens by id
 * @param certificates the newest of each principal, by {@link Principal#key}
 * @param revocations the latest of each principal, by {@link Principal#key}
 */
public record Access(
        SortedMap<String, JoinToken> tokens,
        SortedMap<String, KnownCertificate> certificates,
        SortedMap<String, Revocation> revocations) {
    public static final Access NONE = new Access(TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /** The revocation that covers a certificate. */
    public Optional<Revocation> revocationOf(KnownCertificate certificate) {
        return revocationOf(certificate.principal())
                .filter(r -> !certificate.issuedAt().isAfter(r.at()));
    }

    public Optional<Revocation> revocationOf(Principal principal) {
        return Optional.ofNullable(revocations.get(principal.key()));
    }

    /** If the newest certificate of a node's agent is revoked, returns the cause and the remedy. */
    public Optional<String> lockout(String node) {
        Principal agent = new Principal(Principal.Kind.AGENT, node);
        return certificateOf(agent)
                .map(this::revocationOf)
                .orElseGet(() -> revocationOf(agent))
                .map(r -> r.by() + " revoked its certificate; to admit it again: rota tokens create --node " + node);
    }

    public Optional<KnownCertificate> certificateOf(Principal principal) {
        return Optional.ofNullable(certificates.get(principal.key()));
    }

    /** Whether a certificate is newer than the one known for its principal, or none is known. */
    public boolean isNew(KnownCertificate certificate) {
        return certificateOf(certificate.principal())
                .filter(known -> !certificate.issuedAt().isAfter(known.issuedAt()))
                .isEmpty();
    }

    public Access with(JoinToken token) {
        return new Access(persistent(tokens).plus(token.id(), token), certificates, revocations);
    }

    public Access with(KnownCertificate certificate) {
        return new Access(
                tokens, persistent(certificates).plus(certificate.principal().key(), certificate), revocations);
    }

    public Access with(Revocation revocation) {
        return new Access(
                tokens,
                certificates,
                persistent(revocations).plus(revocation.principal().key(), revocation));
    }

    public Access withoutTokens(Predicate<JoinToken> removed) {
        List<String> ids =
                tokens.values().stream().filter(removed).map(JoinToken::id).toList();
        return new Access(persistent(tokens).minusAll(ids), certificates, revocations);
    }

    private static <V> TreePMap<String, V> persistent(SortedMap<String, V> map) {
        return map instanceof TreePMap<String, V> persistent ? persistent : TreePMap.fromSortedMap(map);
    }
}
