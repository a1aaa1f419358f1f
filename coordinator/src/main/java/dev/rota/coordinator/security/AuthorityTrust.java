package dev.rota.coordinator.security;

import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509CertSelector;
import java.time.Instant;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/** Builds the trust manager that accepts certificates signed by the authority. */
public final class AuthorityTrust {
    private AuthorityTrust() {}

    /**
     * Validates certificates by PKIX as the JDK does, but verifies signatures with Bouncy Castle. It takes a third of the time for an EC
     * signature (0.4 ms instead of 1.4 ms), which is most of a connection's cost for a coordinator.
     *
     * @param ca a PEM file with the CA certificates
     * @throws IOException naming the file when it has none or cannot be read
     */
    public static X509ExtendedTrustManager in(Path ca) throws IOException {
        try {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate certificate : TlsCredentials.authoritiesIn(ca, Instant.now())) {
                authorities.setCertificateEntry("ca-" + authorities.size(), certificate);
            }
            PKIXBuilderParameters checks = new PKIXBuilderParameters(authorities, new X509CertSelector());
            checks.setRevocationEnabled(false);
            checks.setSigProvider(provider());
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(checks));
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IOException(ca + ": contains no CA certificate: " + e.getMessage(), e);
        }
    }

    /** As {@link #in(Path)}, but skips the validation of client certificates in the cache. */
    public static X509ExtendedTrustManager in(Path ca, VerifiedCertificateCache known) throws IOException {
        return known.before(in(ca));
    }

    /** Registers Bouncy Castle with the lowest priority, so that it is used only where it is requested by name. */
    private static String provider() {
        Provider provider = new BouncyCastleProvider();
        if (Security.getProvider(provider.getName()) == null) {
            int unused = Security.addProvider(provider);
        }
        return provider.getName();
    }
}
