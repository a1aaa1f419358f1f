package dev.rota.net;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** The trusted authorities, certificate chain and key of one end of a mutual TLS connection. */
public final class TlsCredentials {
    private static final String ANY_USAGE = "2.5.29.37.0";

    /** The side of a connection, with the extended key usage it needs (RFC 5280, 4.2.1.12). */
    public enum Usage {
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2"),
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1");

        private final String label;
        private final String oid;

        Usage(String label, String oid) {
            this.label = label;
            this.oid = oid;
        }
    }

    private final Path caFile;
    private final Path certificateFile;
    private final Path keyFile;
    private final Instant now;
    private final List<X509Certificate> bundle;
    private final List<X509Certificate> chain;
    private final PrivateKey key;

    /** Reads the files, to be judged at the time {@code now}. Only {@link #verify} checks that they fit together. */
    public TlsCredentials(Path caFile, Path certificateFile, Path keyFile, Instant now) throws TlsFileException {
        this.caFile = caFile;
        this.certificateFile = certificateFile;
        this.keyFile = keyFile;
        this.now = now;
        bundle = PemFiles.certificates(caFile);
        List<X509Certificate> own = PemFiles.certificates(certificateFile);
        Stream<X509Certificate> intermediates = bundle.stream().filter(c -> !CertificateChains.isSelfIssued(c));
        chain = CertificateChains.build(CertificateChains.leaf(own), Stream.concat(own.stream(), intermediates), now);
        key = PemFiles.key(keyFile);
    }

    /** The authorities of a file that have not expired; at least one. The JDK would trust expired ones too. */
    public static List<X509Certificate> authoritiesIn(Path caFile, Instant now) throws TlsFileException {
        return unexpired(caFile, PemFiles.certificates(caFile), now);
    }

    /** The authorities to trust, as in {@link #authoritiesIn}. */
    public List<X509Certificate> authorities() throws TlsFileException {
        return unexpired(caFile, bundle, now);
    }

    /** The chain to present, leaf first. Includes intermediates from the CA file, since the peer may have only the root. */
    public List<X509Certificate> chain() {
        return chain;
    }

    public PrivateKey key() {
        return key;
    }

    /** The JDK's trust manager for {@link #authorities}. */
    public X509ExtendedTrustManager trustManager() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate authority : authorities()) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    /** Fails unless a peer with the same CA file would accept these credentials. */
    public void verify(Usage usage) throws TlsFileException {
        X509Certificate leaf = chain.get(0);
        if (!PrivateKeys.arePair(key, leaf.getPublicKey())) {
            throw new TlsFileException(keyFile, "is not the key of certificate " + certificateFile);
        }
        for (X509Certificate link : pathToAuthority()) {
            if (!CertificateChains.isValid(link, now)) {
                throw outOfDate(bundle.contains(link) ? caFile : certificateFile, link, now);
            }
        }
        try {
            List<String> usages = leaf.getExtendedKeyUsage();
            if (usages != null && !usages.contains(usage.oid) && !usages.contains(ANY_USAGE)) {
                throw new CertificateException(
                        "its extended key usage lacks " + usage.label + "; reissue it with " + usage.label);
            }
            // The handshake's own check covers the rest: constraints, key usage and weak algorithms.
            // TLS 1.3 has no authentication type.
            X509Certificate[] presented = chain.toArray(X509Certificate[]::new);
            switch (usage) {
                case CLIENT -> trustManager().checkClientTrusted(presented, "UNKNOWN");
                case SERVER -> trustManager().checkServerTrusted(presented, "UNKNOWN");
            }
        } catch (GeneralSecurityException | IOException e) {
            String reason = String.valueOf(e.getMessage()).replaceFirst(".*Exception: ", "");
            throw new TlsFileException(certificateFile, "would be refused: " + reason, e);
        }
    }

    private List<X509Certificate> pathToAuthority() throws TlsFileException {
        List<X509Certificate> path =
                CertificateChains.build(chain.get(0), Stream.concat(bundle.stream(), chain.stream()), now);
        for (int length = path.size(); length > 0; length--) {
            if (bundle.contains(path.get(length - 1))) {
                return path.subList(0, length);
            }
        }
        throw new TlsFileException(
                certificateFile,
                "was not issued by the authority of " + caFile + ": its chain ends at the issuer '"
                        + path.get(path.size() - 1).getIssuerX500Principal()
                        + "'; if that is an intermediate CA, append its certificate to either file");
    }

    private static List<X509Certificate> unexpired(Path file, List<X509Certificate> all, Instant now)
            throws TlsFileException {
        List<X509Certificate> current =
                all.stream().filter(c -> !CertificateChains.isExpired(c, now)).toList();
        if (current.isEmpty()) {
            throw outOfDate(file, all.get(0), now);
        }
        return current;
    }

    private static TlsFileException outOfDate(Path file, X509Certificate link, Instant now) {
        String subject = " (certificate '" + link.getSubjectX500Principal() + "'); ";
        return new TlsFileException(
                file,
                CertificateChains.isExpired(link, now)
                        ? "expired on " + link.getNotAfter().toInstant() + subject
                                + "renew that certificate and replace it in this file"
                        : "is not valid before " + link.getNotBefore().toInstant() + subject
                                + "check this host's clock");
    }
}
