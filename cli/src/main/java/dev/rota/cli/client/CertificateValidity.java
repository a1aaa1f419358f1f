package dev.rota.cli.client;

import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.net.PemFiles;
import dev.rota.net.TlsCredentials;
import dev.rota.net.TlsFileException;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A certificate outside its validity period, with the remedy.
 *
 * @param cause which certificate, and when it expired or becomes valid
 * @param remedy what to do, one hint each
 */
record CertificateValidity(String cause, List<String> remedy) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ssX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String ISSUE = "on the host with Rota's CA, issue a new one: rota-coordinator issue ";
    private static final String PLACES = " --data DATA_DIR --out NEW_DIR";
    private static final List<String> RENEW_CA = List.of(
            "if the CA was renewed, get the new ca.pem from its administrator",
            "otherwise create a new CA with 'rota-coordinator init' in a new directory, and replace every"
                    + " certificate with 'rota-coordinator issue'");
    private static final List<String> RENEW_INTERMEDIATE =
            List.of("get a renewed intermediate certificate from the CA's administrator");

    /** The certificate of an identity that is out of date, if that is why the identity is invalid. */
    static Optional<CertificateValidity> ofIdentity(ClientCredentials identity) {
        try {
            TlsCredentials credentials = identity.read();
            try {
                credentials.verify(TlsCredentials.Usage.CLIENT);
                return Optional.empty();
            } catch (TlsFileException invalid) {
                return find(identity, credentials.chain(), invalid.file());
            }
        } catch (TlsFileException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<CertificateValidity> find(
            ClientCredentials identity, List<X509Certificate> chain, Path faulty) throws TlsFileException {
        if (faulty.equals(identity.key())) {
            return Optional.empty();
        }
        // A new certificate from an expired CA would not help, so the CA comes first.
        List<X509Certificate> issuers = PemFiles.certificates(identity.ca()).stream()
                .filter(ca -> chain.stream()
                        .anyMatch(link -> link.getIssuerX500Principal().equals(ca.getSubjectX500Principal())))
                .toList();
        boolean caAtFault = faulty.equals(identity.ca()) || issuers.stream().allMatch(CertificateValidity::outOfDate);
        Optional<X509Certificate> authority = issuers.stream()
                .filter(ca -> caAtFault && outOfDate(ca))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
        if (authority.isPresent()) {
            return Optional.of(of("the CA certificate " + identity.ca(), authority.get(), RENEW_CA));
        }
        if (outOfDate(chain.get(0))) {
            return Optional.of(of(
                    "your certificate " + identity.cert(),
                    chain.get(0),
                    List.of(
                            ISSUE + "operator NAME --role ROLE" + PLACES,
                            "then copy the new files to " + identity.cert().getParent())));
        }
        return chain.stream()
                .filter(CertificateValidity::outOfDate)
                .findFirst()
                .map(link -> of("an intermediate CA certificate of " + identity.cert(), link, RENEW_INTERMEDIATE));
    }

    /** The coordinator's certificate, if the handshake failed because it is out of date. */
    static Optional<CertificateValidity> ofCoordinator(String address, @Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathValidatorException invalid
                    && (invalid.getReason() == BasicReason.EXPIRED || invalid.getReason() == BasicReason.NOT_YET_VALID)
                    && invalid.getIndex() >= 0) {
                X509Certificate link = (X509Certificate)
                        invalid.getCertPath().getCertificates().get(invalid.getIndex());
                String owner = " of the coordinator at " + address;
                return Optional.of(
                        invalid.getIndex() > 0
                                ? of("an intermediate CA certificate" + owner, link, RENEW_INTERMEDIATE)
                                : of(
                                        "the certificate" + owner,
                                        link,
                                        List.of(
                                                ISSUE + "coordinator NAME --address HOST" + PLACES,
                                                "then replace that coordinator's TLS files and restart it")));
            }
        }
        return Optional.empty();
    }

    /** The failure of a command that could not connect for this reason. */
    CommandFailure failure(@Nullable Throwable thrown) {
        CommandFailure failure = CommandFailure.passing(ExitCode.NO_COORDINATOR, cause, "", thrown);
        for (String hint : remedy) {
            failure = failure.hint(hint);
        }
        return failure;
    }

    private static CertificateValidity of(String name, X509Certificate certificate, List<String> renewal) {
        Instant start = certificate.getNotBefore().toInstant();
        Instant now = now();
        return now.isBefore(start)
                ? new CertificateValidity(
                        name + " is not valid until " + TIME.format(start),
                        List.of("check the clocks of this host (now " + TIME.format(now)
                                + ") and of the host that issued the certificate"))
                : new CertificateValidity(
                        name + " expired on "
                                + TIME.format(certificate.getNotAfter().toInstant()),
                        renewal);
    }

    private static boolean outOfDate(X509Certificate certificate) {
        Instant now = now();
        return now.isBefore(certificate.getNotBefore().toInstant())
                || now.isAfter(certificate.getNotAfter().toInstant());
    }

    /** The host's real clock, which the handshake uses too. */
    private static Instant now() {
        return Clock.systemUTC().instant();
    }
}
