package dev.rota.coordinator.security;

import dev.rota.coordinator.port.Clock;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.PemFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** The certificate authority of one installation. Its key stays on the coordinators. EC P-256 throughout. */
public final class Authority {
    /** How long the certificate of an agent or operator is valid. */
    public static final Duration CLIENT_VALIDITY = Duration.ofDays(365);

    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3652);
    static final String CERTIFICATE_FILE = "ca.pem";
    static final String KEY_FILE = "ca-key.pem";

    private final X509Certificate certificate;
    private final PrivateKey key;
    private final Clock clock;

    private Authority(X509Certificate certificate, PrivateKey key, Clock clock) {
        this.certificate = certificate;
        this.key = key;
        this.clock = clock;
    }

    /**
     * Creates an authority in a directory: {@code ca.pem} and {@code ca-key.pem} (mode 0600), valid for ten years.
     *
     * @throws FileAlreadyExistsException when there is one already
     */
    public static Authority init(Path directory, String name, Clock clock) throws IOException {
        Names.require("coordinator", name);
        Path certificateFile = directory.resolve(CERTIFICATE_FILE);
        Path keyFile = directory.resolve(KEY_FILE);
        PrivateFiles.requireAbsent(certificateFile, keyFile);
        try {
            KeyPair pair = RotaCertificates.newKey();
            X509Certificate certificate = Certificates.authority(
                    RotaCertificates.AUTHORITY_NAME + name, pair, clock.now(), AUTHORITY_VALIDITY);
            PrivateFiles.createDirectory(directory);
            PrivateFiles.writePrivate(keyFile, RotaCertificates.pem(pair.getPrivate()));
            PrivateFiles.writePublic(certificateFile, RotaCertificates.pem(certificate));
            return new Authority(certificate, pair.getPrivate(), clock);
        } catch (GeneralSecurityException e) {
            throw new IOException(directory + ": cannot create the certificate authority", e);
        }
    }

    /**
     * Opens the authority in a directory.
     *
     * @throws IOException when there is none, it cannot be read, or others may read its key
     */
    public static Authority open(Path directory, Clock clock) throws IOException {
        Path certificateFile = directory.resolve(CERTIFICATE_FILE);
        Path keyFile = directory.resolve(KEY_FILE);
        if (!Files.exists(keyFile)) {
            throw new IOException(directory + ": no certificate authority here; run rota-coordinator init first");
        }
        PrivateFiles.requirePrivate(keyFile);
        return new Authority(PemFiles.certificates(certificateFile).get(0), PemFiles.key(keyFile), clock);
    }

    /**
     * Issues the certificate of a coordinator, valid as long as the authority's own.
     *
     * @param addresses host names and IP addresses under which agents and operators reach it
     */
    public Credentials issueCoordinator(String name, List<String> addresses) throws IOException {
        Instant end = certificate.getNotAfter().toInstant();
        return issue(
                new Identity.Coordinator(name),
                addresses,
                end,
                KeyPurposeId.id_kp_serverAuth,
                KeyPurposeId.id_kp_clientAuth);
    }

    /** Issues the certificate of the agent of one node. */
    public Credentials issueAgent(String node) throws IOException {
        return issue(new Identity.Agent(node), List.of(), clientEnd(), KeyPurposeId.id_kp_clientAuth);
    }

    /** Issues the certificate of an operator. */
    public Credentials issueOperator(String name, Role role) throws IOException {
        return issueOperator(name, RoleGrant.of(role, List.of()));
    }

    /** The same with a role that may be limited to clusters. */
    public Credentials issueOperator(String name, RoleGrant grant) throws IOException {
        return issue(
                new Identity.Operator(Names.require("operator", name), grant),
                List.of(),
                clientEnd(),
                KeyPurposeId.id_kp_clientAuth);
    }

    /** Issues a client certificate for a key that its holder generated, valid for {@link #CLIENT_VALIDITY}. Returns it as PEM. */
    public String certify(Identity identity, PublicKey holder, Instant at) {
        try {
            return RotaCertificates.pem(Certificates.issue(
                    certificate,
                    key,
                    identity,
                    List.of(),
                    holder,
                    at,
                    at.plus(CLIENT_VALIDITY),
                    KeyPurposeId.id_kp_clientAuth));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot issue the certificate of " + identity, e);
        }
    }

    /** Like {@link #issueCoordinator}, for a key that its holder generated. Returns the certificate as PEM. */
    public String certifyCoordinator(String name, List<String> addresses, PublicKey holder) {
        try {
            return RotaCertificates.pem(Certificates.issue(
                    certificate,
                    key,
                    new Identity.Coordinator(name),
                    addresses,
                    holder,
                    clock.now(),
                    certificate.getNotAfter().toInstant(),
                    KeyPurposeId.id_kp_serverAuth,
                    KeyPurposeId.id_kp_clientAuth));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot issue the certificate of coordinator " + name, e);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** The private key as PEM, for the other coordinators only. */
    public String keyPem() {
        return RotaCertificates.pem(key);
    }

    private Instant clientEnd() {
        return clock.now().plus(CLIENT_VALIDITY);
    }

    private Credentials issue(Identity identity, List<String> addresses, Instant end, KeyPurposeId... purposes)
            throws IOException {
        try {
            KeyPair pair = RotaCertificates.newKey();
            X509Certificate issued = Certificates.issue(
                    certificate, key, identity, addresses, pair.getPublic(), clock.now(), end, purposes);
            return new Credentials(
                    RotaCertificates.pem(certificate),
                    RotaCertificates.pem(issued),
                    RotaCertificates.pem(pair.getPrivate()));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot issue the certificate of " + identity, e);
        }
    }
}
