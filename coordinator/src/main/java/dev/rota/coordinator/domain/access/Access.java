package dev.rota.coordinator.domain.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The join tokens, known certificates, revocations and accounts. Immutable.
 *
 * @param tokens by id
 * @param certificates the newest of each principal, by {@link Principal#key}
 * @param revocations the latest of each principal, by {@link Principal#key}
 * @param accounts by name
 */
public record Access(
        SortedMap<String, JoinToken> tokens,
        SortedMap<String, KnownCertificate> certificates,
        SortedMap<String, Revocation> revocations,
        SortedMap<String, Account> accounts) {
    public static final Access NONE =
            new Access(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    /** The revocation that covers a certificate. */
    public Optional<Revocation> revocationOf(KnownCertificate certificate) {
        return revocationOf(certificate.principal())
                .filter(r -> !certificate.issuedAt().isAfter(r.at()));
    }

    /** The latest revocation of a principal, or of all operators if it is one. */
    public Optional<Revocation> revocationOf(Principal principal) {
        Stream<Revocation> general = Stream.ofNullable(revocations.get(Principal.ALL_OPERATORS.key()))
                .filter(all -> principal.kind() == Principal.Kind.OPERATOR
                        && !all.kept().contains(principal.name()));
        return Stream.concat(Stream.ofNullable(revocations.get(principal.key())), general)
                .max(Comparator.comparing(Revocation::at));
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
        return new Access(persistent(tokens).plus(token.id(), token), certificates, revocations, accounts);
    }

    public Access with(KnownCertificate certificate) {
        return new Access(
                tokens,
                persistent(certificates).plus(certificate.principal().key(), certificate),
                revocations,
                accounts);
    }

    public Access with(Revocation revocation) {
        return new Access(
                tokens,
                certificates,
                persistent(revocations).plus(revocation.principal().key(), revocation),
                accounts);
    }

    public Access with(Account account) {
        return new Access(
                tokens, certificates, revocations, persistent(accounts).plus(account.name(), account));
    }

    /** Revokes a principal's certificates so far, and deletes the tokens that it created or could use. */
    public Access revoking(Principal principal, String by, String reason, Instant now) {
        // The host that issued a certificate may have a clock that is ahead.
        Instant at = Stream.of(
                        Optional.of(now),
                        certificateOf(principal).map(KnownCertificate::issuedAt),
                        revocationOf(principal).map(Revocation::at))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        boolean operator = principal.kind() == Principal.Kind.OPERATOR;
        return with(new Revocation(principal, by, reason, at))
                .withoutTokens(token -> token.principal().equals(principal)
                        || (operator && token.by().equals(principal.name())));
    }

    /** Revokes every operator but these, for whom the earlier revocations stay in force. */
    public Access revokingOperators(List<String> kept, String by, String reason, Instant at) {
        Access next = this;
        for (String name : kept) {
            Principal operator = Principal.operator(name);
            Optional<Revocation> earlier =
                    revocationOf(operator).map(r -> new Revocation(operator, r.by(), r.reason(), r.at()));
            next = earlier.isPresent() ? next.with(earlier.get()) : next;
        }
        return next.with(new Revocation(Principal.ALL_OPERATORS, by, reason, at, kept));
    }

    public Optional<Account> account(String name) {
        return Optional.ofNullable(accounts.get(name));
    }

    public Optional<Account> account(String issuer, String subject) {
        return accounts.values().stream()
                .filter(account ->
                        account.issuer().equals(issuer) && account.subject().equals(subject))
                .findFirst();
    }

    /** The name for a new account: the claimed one, with a number if another person has it. */
    public String freeName(String claimed) {
        return IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> ProviderNames.numbered(claimed, number))
                .filter(name -> accounts.keySet().stream().noneMatch(name::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
    }

    public Access withoutTokens(Predicate<JoinToken> removed) {
        List<String> ids =
                tokens.values().stream().filter(removed).map(JoinToken::id).toList();
        return new Access(persistent(tokens).minusAll(ids), certificates, revocations, accounts);
    }

    private static <V> TreePMap<String, V> persistent(SortedMap<String, V> map) {
        return map instanceof TreePMap<String, V> persistent ? persistent : TreePMap.fromSortedMap(map);
    }
}
