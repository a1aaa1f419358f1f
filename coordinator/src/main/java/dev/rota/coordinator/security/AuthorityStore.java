package dev.rota.coordinator.security;

import dev.rota.coordinator.port.Clock;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.file.DurableFiles;
import dev.rota.net.PrivateKeys;
import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This coordinator's copy of the certificate authority. A company PKI, or an authority that is kept offline, leaves it empty. Thread-safe. */
public final class AuthorityStore {
    private static final Logger LOG = LoggerFactory.getLogger(AuthorityStore.class);

    private final Path directory;
    private final List<X509Certificate> trusted;
    private final Clock clock;
    private volatile Optional<Authority> authority = Optional.empty();

    /** Opens the authority in a directory, if there is one that the file {@code ca} trusts. */
    public AuthorityStore(Path directory, Path ca, Clock clock) throws IOException {
        this.directory = directory;
        this.trusted = TlsCredentials.authoritiesIn(ca, clock.now());
        this.clock = clock;
        if (Files.exists(directory.resolve(Authority.KEY_FILE))) {
            try {
                authority =
                        Optional.of(Authority.open(directory, clock)).filter(a -> trusted.contains(a.certificate()));
            } catch (IOException e) {
                LOG.warn("this coordinator cannot issue or renew certificates: {}", e.toString());
            }
        }
    }

    public Optional<Authority> authority() {
        return authority;
    }

    /** The CA certificates that this coordinator accepts. */
    public List<X509Certificate> trusted() {
        return trusted;
    }

    /** Whether a Rota authority is trusted and this coordinator has no key file for it. */
    public boolean lacksCopy() {
        return authority.isEmpty()
                && trusted.stream().anyMatch(RotaCertificates::isIssuedByRota)
                && Files.notExists(directory.resolve(Authority.KEY_FILE));
    }

    /** Stores the key of a trusted authority. */
    public synchronized void install(String keyPem) throws IOException {
        PrivateKey key;
        try {
            key = PrivateKeys.fromPem(keyPem);
        } catch (InvalidKeySpecException e) {
            throw new IOException("the received key " + e.getMessage(), e);
        }
        X509Certificate certificate = trusted.stream()
                .filter(c -> PrivateKeys.arePair(key, c.getPublicKey()))
                .findFirst()
                .orElseThrow(() -> new IOException("the received key belongs to no trusted authority"));
        PrivateFiles.createDirectory(directory);
        DurableFiles.replace(
                directory.resolve(Authority.CERTIFICATE_FILE), RotaCertificates.pem(certificate), "rw-r--r--");
        DurableFiles.replace(directory.resolve(Authority.KEY_FILE), keyPem, "rw-------");
        authority = Optional.of(Authority.open(directory, clock));
    }
}
