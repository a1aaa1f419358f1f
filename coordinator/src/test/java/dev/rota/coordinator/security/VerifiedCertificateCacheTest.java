package dev.rota.coordinator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.text.Digest;
import dev.rota.enrollment.RotaCertificates;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifiedCertificateCacheTest {
    @TempDir
    Path directory;

    private Authority authority;
    private Path file;
    private Path ca;
    private int asked;

    @BeforeEach
    void oneAuthority() throws IOException, CertificateException {
        authority = Authority.init(directory.resolve("ca"), "rota-1", Instant::now);
        ca = directory.resolve("ca/ca.pem");
        file = directory.resolve("known");
    }

    /** Counts how often the real check is made. */
    private X509ExtendedTrustManager trust(VerifiedCertificateCache known) throws IOException, CertificateException {
        return known.before(new DelegatingTrustManager(AuthorityTrust.in(ca)) {
            @Override
            protected void check(X509Certificate[] chain, boolean client, Check real) throws CertificateException {
                asked++;
                real.run();
            }
        });
    }

    private static void client(X509ExtendedTrustManager trust, X509Certificate certificate)
            throws CertificateException {
        trust.checkClientTrusted(new X509Certificate[] {certificate}, "UNKNOWN", (@Nullable SSLEngine) null);
    }

    private static X509Certificate agent(Authority by) throws IOException, CertificateException {
        return RotaCertificates.parse(by.issueAgent("n1").certificate());
    }

    @Test
    void whoWasInspectedIsNotInspectedAgainAlsoAfterARestart() throws IOException, CertificateException {
        X509Certificate agent = agent(authority);
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.in(file, ca));
        client(trust, agent);
        client(trust, agent);
        client(trust(VerifiedCertificateCache.in(file, ca)), agent);
        assertThat(asked).isEqualTo(1);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");

        client(trust(VerifiedCertificateCache.in(file, ca)), agent(authority));
        assertThat(asked).as("another certificate of the same agent").isEqualTo(2);
    }

    @Test
    void aFileThatCannotBeUsedKeepsNobodyOut() throws IOException, CertificateException {
        Files.createDirectories(file.resolve("in the way"));
        X509Certificate agent = agent(authority);
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.in(file, ca));
        client(trust, agent);
        client(trust, agent);
        assertThat(asked).isEqualTo(1);
    }

    @Test
    void aStrangerIsNeverRemembered() throws IOException, CertificateException {
        X509Certificate stranger = agent(Authority.init(directory.resolve("other"), "rota-1", Instant::now));
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.in(file, ca));
        assertThatThrownBy(() -> client(trust, stranger)).isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> client(trust, stranger)).isInstanceOf(CertificateException.class);
        assertThat(asked).isEqualTo(2);
        assertThat(file).content().hasLineCount(1);
    }

    @Test
    void aKnownCertificateStillEnds() throws IOException, CertificateException {
        Authority before = Authority.open(
                directory.resolve("ca"), () -> Instant.now().minus(Authority.CLIENT_VALIDITY.plus(Duration.ofDays(1))));
        X509Certificate ended = agent(before);
        VerifiedCertificateCache.in(file, ca);
        Files.writeString(file, digest(ended) + "\n", StandardOpenOption.APPEND);
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.in(file, ca));
        assertThatThrownBy(() -> client(trust, ended)).isInstanceOf(CertificateExpiredException.class);
        assertThat(asked).isZero();
    }

    @Test
    void anotherAuthorityKnowsNobody() throws IOException, CertificateException {
        X509Certificate agent = agent(authority);
        client(trust(VerifiedCertificateCache.in(file, ca)), agent);
        Authority.init(directory.resolve("new"), "rota-1", Instant::now);
        ca = directory.resolve("new/ca.pem");
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.in(file, ca));
        assertThatThrownBy(() -> client(trust, agent)).isInstanceOf(CertificateException.class);
    }

    @Test
    void aServerIsInspectedEachTime() throws IOException, CertificateException {
        X509Certificate server = RotaCertificates.parse(
                authority.issueCoordinator("c1", List.of("127.0.0.1")).certificate());
        X509ExtendedTrustManager trust = trust(VerifiedCertificateCache.none());
        for (int i = 0; i < 2; i++) {
            trust.checkServerTrusted(new X509Certificate[] {server}, "UNKNOWN", (@Nullable Socket) null);
        }
        assertThat(asked).isEqualTo(2);
    }

    private static String digest(X509Certificate certificate) {
        try {
            return Digest.sha256(certificate.getEncoded());
        } catch (CertificateException e) {
            throw new AssertionError(e);
        }
    }
}
