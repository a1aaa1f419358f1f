package dev.rota.net;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Orders certificates into chains. */
public final class CertificateChains {
    private CertificateChains() {}

    /** The holder's own certificate among those of a file, which may be in any order. */
    public static X509Certificate leaf(List<X509Certificate> all) {
        return all.stream()
                .filter(c -> c.getBasicConstraints() < 0 && !isSelfIssued(c))
                .findFirst()
                .orElse(all.get(0));
    }

    /** Whether the time is within the certificate's validity period. */
    public static boolean isValid(X509Certificate certificate, Instant now) {
        return !isExpired(certificate, now)
                && !now.isBefore(certificate.getNotBefore().toInstant());
    }

    static boolean isExpired(X509Certificate certificate, Instant now) {
        return now.isAfter(certificate.getNotAfter().toInstant());
    }

    static boolean isSelfIssued(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    /** The leaf and its issuers. A bundle may hold a CA before and after its renewal: valid ones win, then earlier ones. */
    static List<X509Certificate> build(X509Certificate leaf, Stream<X509Certificate> issuers, Instant now) {
        List<X509Certificate> candidates =
                issuers.sorted(Comparator.comparing(c -> !isValid(c, now))).toList();
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(leaf);
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            next = candidates.stream()
                    .filter(c ->
                            chain.stream().noneMatch(link -> link.getPublicKey().equals(c.getPublicKey())))
                    .filter(c -> issued(c, last))
                    .findFirst();
        }
        return List.copyOf(chain);
    }

    private static boolean issued(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
