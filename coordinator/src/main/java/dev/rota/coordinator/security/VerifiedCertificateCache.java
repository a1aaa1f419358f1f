package dev.rota.coordinator.security;

import dev.rota.contract.text.Digest;
import dev.rota.net.CertificateChains;
import dev.rota.net.TlsCredentials;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the SHA-256 of client certificate chains that were verified, which is the main cost when a fleet
 * reconnects. Key possession, expiry and identity are still checked on every connection.
 */
public final class VerifiedCertificateCache {
    /** The cache is cleared when it would exceed this size. */
    private static final int MOST = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(VerifiedCertificateCache.class);

    private final Set<String> digests = ConcurrentHashMap.newKeySet();
    private final Optional<Path> file;
    private final String authority;

    private VerifiedCertificateCache(Optional<Path> file, String authority) {
        this.file = file;
        this.authority = authority;
    }

    /** An empty cache that is not persisted. */
    public static VerifiedCertificateCache none() {
        return new VerifiedCertificateCache(Optional.empty(), "");
    }

    /**
     * Opens the cache that is persisted in a file. It is reset when the authorities change, or the Java version, whose rules may be
     * stricter. If the file is unusable, as on a full disk, the cache starts empty.
     *
     * @param ca the file with the CA certificates
     * @throws IOException when {@code ca} cannot be read
     */
    public static VerifiedCertificateCache in(Path file, Path ca) throws IOException {
        String rules;
        try {
            rules = Runtime.version() + "\n" + digest(TlsCredentials.authoritiesIn(ca, Instant.now()));
        } catch (CertificateException e) {
            throw new IOException(ca + " cannot be used: " + e.getMessage(), e);
        }
        VerifiedCertificateCache known = new VerifiedCertificateCache(Optional.of(file), Digest.sha256(rules));
        try {
            known.read(file);
            return known;
        } catch (IOException e) {
            LOG.warn("client certificates will be verified again after a restart: {}", e.toString());
            return none();
        }
    }

    private void read(Path from) throws IOException {
        List<String> lines = Files.exists(from) ? Files.readAllLines(from, StandardCharsets.ISO_8859_1) : List.of();
        if (lines.isEmpty() || !lines.get(0).equals(authority)) {
            begin();
        } else {
            digests.addAll(lines.subList(1, lines.size()));
        }
    }

    /** Wraps a trust manager so that it is skipped for cached client chains. */
    X509ExtendedTrustManager before(X509ExtendedTrustManager trust) {
        return new DelegatingTrustManager(trust) {
            @Override
            protected void check(X509Certificate[] chain, boolean client, Check authority) throws CertificateException {
                String digest = digest(List.of(chain));
                if (client && digests.contains(digest)) {
                    chain[0].checkValidity();
                    if (Arrays.stream(chain).allMatch(link -> CertificateChains.isValid(link, Instant.now()))) {
                        return;
                    }
                }
                authority.run();
                if (client) {
                    add(digest);
                }
            }
        };
    }

    private static String digest(List<X509Certificate> certificates) throws CertificateException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (X509Certificate certificate : certificates) {
            all.writeBytes(certificate.getEncoded());
        }
        return Digest.sha256(all.toByteArray());
    }

    private synchronized void add(String digest) {
        try {
            if (digests.size() >= MOST) {
                digests.clear();
                begin();
            }
            if (digests.add(digest) && file.isPresent()) {
                Files.writeString(file.get(), digest + "\n", StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            LOG.info("a client certificate will be verified again after a restart: {}", e.toString());
        }
    }

    private void begin() throws IOException {
        if (file.isPresent()) {
            Files.deleteIfExists(file.get());
            PrivateFiles.writePrivate(file.get(), authority + "\n");
        }
    }
}
