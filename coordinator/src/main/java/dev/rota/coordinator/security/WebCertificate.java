package dev.rota.coordinator.security;

import dev.rota.contract.text.Digest;
import dev.rota.net.CertificateChains;
import dev.rota.net.PemFiles;
import dev.rota.net.PrivateKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** The certificate that the console presents to browsers. Any authority may have issued it. */
public record WebCertificate(X509Certificate leaf, SSLContext context) {
    // GeneralName.dNSName and iPAddress, RFC 5280 4.2.1.6
    private static final List<Integer> HOST_TYPES = List.of(2, 7);
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\..*|0:0:0:0:0:0:0:1");

    /**
     * Reads a PEM chain and its key.
     *
     * @throws IOException naming the file and what is wrong with it
     */
    public static WebCertificate load(Path certificate, Path keyFile) throws IOException {
        List<X509Certificate> all = PemFiles.certificates(certificate);
        X509Certificate leaf = CertificateChains.leaf(all);
        PrivateKey key = PemFiles.key(keyFile);
        PrivateFiles.requirePrivate(keyFile);
        if (!PrivateKeys.arePair(key, leaf.getPublicKey())) {
            throw new IOException(keyFile + ": is not the key of certificate " + certificate);
        }
        try {
            char[] password = "unused".toCharArray();
            // A PKCS#12 store would refuse a chain that is not in order, which browsers accept.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "web",
                    key,
                    password,
                    Stream.concat(Stream.of(leaf), all.stream()).distinct().toArray(X509Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return new WebCertificate(leaf, context);
        } catch (GeneralSecurityException e) {
            throw new IOException(certificate + ": cannot be used: " + e.getMessage(), e);
        }
    }

    /** The SHA-256 that browsers show, in hex. */
    public String fingerprint() {
        try {
            return Digest.sha256(leaf.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }

    /** The first name or address in the certificate that another host could use. */
    public Optional<String> publicHost() {
        try {
            return Stream.ofNullable(leaf.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(0) instanceof Integer type && HOST_TYPES.contains(type))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(host ->
                            !host.startsWith("*") && !LOOPBACK.matcher(host).matches())
                    .findFirst();
        } catch (GeneralSecurityException unreadable) {
            return Optional.empty();
        }
    }
}
