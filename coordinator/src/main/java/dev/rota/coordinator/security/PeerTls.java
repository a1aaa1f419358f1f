package dev.rota.coordinator.security;

import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Configures mutual TLS between coordinators. Both sides need a coordinator certificate from the same authority. */
public final class PeerTls {
    private PeerTls() {}

    /**
     * A context that trusts only coordinators of this authority, and refuses the certificates of agents and operators.
     *
     * @throws IOException when a file cannot be read or used, or the key is accessible to other users
     */
    public static SSLContext context(Path ca, Path certificate, Path key) throws IOException {
        PrivateFiles.requirePrivate(key);
        TlsCredentials credentials = new TlsCredentials(ca, certificate, key, Instant.now());
        credentials.verify(TlsCredentials.Usage.CLIENT);
        try {
            char[] password = new char[0];
            KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, password);
            own.setKeyEntry(
                    "own", credentials.key(), password, credentials.chain().toArray(Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, password);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(
                    keys.getKeyManagers(), new TrustManager[] {new CoordinatorsOnly(credentials.trustManager())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    "the TLS files " + ca + ", " + certificate + ", " + key + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Requires a coordinator's certificate in addition to the authority's check. */
    private static final class CoordinatorsOnly extends DelegatingTrustManager {
        CoordinatorsOnly(X509ExtendedTrustManager authority) {
            super(authority);
        }

        @Override
        protected void check(X509Certificate[] chain, boolean client, Check authority) throws CertificateException {
            authority.run();
            boolean coordinator = Identity.of(chain[0])
                    .filter(Identity.Coordinator.class::isInstance)
                    .isPresent();
            if (!coordinator) {
                throw new CertificateException("the certificate of "
                        + Identity.of(chain[0]).map(Identity::toString).orElse("a stranger")
                        + " is not a coordinator's");
            }
        }
    }
}
