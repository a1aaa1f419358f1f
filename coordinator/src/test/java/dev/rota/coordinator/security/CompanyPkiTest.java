package dev.rota.coordinator.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.peer.PeerChannels;
import dev.rota.coordinator.grpc.transport.GrpcServer;
import dev.rota.coordinator.grpc.transport.TlsFiles;
import dev.rota.enrollment.RotaCertificates;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Provider;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials as a company's PKI issues them. Whatever passes the check must also complete a real handshake. */
@Tag("soak")
class CompanyPkiTest {
    private static final Instant FUTURE = Instant.parse("2200-01-01T00:00:00Z");
    private static final Instant PAST = Instant.parse("2001-01-01T00:00:00Z");
    private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();

    private final Path directory;
    private final KeyPair root = keys("secp256r1");
    private final KeyPair mid = keys("secp256r1");
    private KeyPair leaf = keys("secp256r1");

    CompanyPkiTest(@TempDir Path directory) throws GeneralSecurityException {
        this.directory = directory;
    }

    @ParameterizedTest
    @CsvSource({
        "root, leaf mid",
        "root, root mid leaf",
        "mid root, leaf",
        "mid root, leaf mid mid",
        "root-expired mid-expired root mid, leaf mid-expired",
        "root, leaf-unrestricted mid"
    })
    void aChainInAnyArrangementReachesAPeerThatHasOnlyTheRoot(String ca, String certificate) throws Exception {
        TlsFiles own = files(ca, certificate);
        TlsFiles peer = files("root", "leaf mid");

        assertConnects(own, peer);
        assertConnects(peer, own);
        assertThat(Credentials.owner(own.certificate())).contains(new Identity.Coordinator("c1"));
    }

    @ParameterizedTest
    @CsvSource({
        "root, leaf, its chain ends at the issuer 'CN=mid'",
        "root, leaf-expired mid, cert.pem expired on 2001-01-01T00:00:00Z (certificate 'CN=leaf')",
        "root, leaf mid-expired, cert.pem expired on 2001-01-01T00:00:00Z (certificate 'CN=mid')",
        "root mid-expired, leaf, ca.pem expired on 2001-01-01T00:00:00Z (certificate 'CN=mid')",
        "root-expired, leaf mid, ca.pem expired on 2001-01-01T00:00:00Z (certificate 'CN=root')",
        "root, leaf mid-future, is not valid before",
        "mid root, leaf-serverAuth mid, lacks clientAuth",
        "root, leaf-clientAuth mid, lacks serverAuth",
        "root, leaf-encipherment mid, does not allow digital signatures",
        "root, leaf mid-noCa, not a CA certificate"
    })
    void theCheckNamesTheFault(String ca, String certificate, String message) throws Exception {
        TlsFiles files = files(ca, certificate);

        assertThatThrownBy(() -> check(files)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "secp256r1", "secp384r1"})
    void aTraditionalKeyMayShareAWindowsFileWithItsChain(String kind) throws Exception {
        leaf = keys(kind);
        TlsFiles files = files("root", "leaf mid");
        StringWriter key = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(key)) {
            writer.writeObject(leaf.getPrivate());
        }
        assertThat(key.toString()).containsPattern("BEGIN (RSA|EC) PRIVATE KEY");
        Files.writeString(
                files.key(),
                ("\uFEFF" + Files.readString(files.certificate()) + "Bag Attributes\n" + key).replace("\n", "\r\n"));
        Files.write(files.ca(), certificate("root").getEncoded());
        TlsFiles combined = new TlsFiles(files.ca(), files.key(), files.key());

        assertConnects(combined, combined);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "secp256k1", "secp521r1"})
    void aKeyThatTheHandshakeCannotUseIsRefused(String kind) throws Exception {
        leaf = keys(kind);
        TlsFiles files = files("root", "leaf mid");

        assertThatThrownBy(() -> check(files)).hasMessageContaining("use RSA, or EC");
    }

    @Test
    void anUnusableFileIsNamed() throws Exception {
        TlsFiles files = files("root", "leaf mid");
        Files.writeString(files.key(), RotaCertificates.pem(mid.getPrivate()));
        assertThatThrownBy(() -> check(files)).hasMessageContaining("key.pem is not the key of certificate");
        Files.writeString(files.key(), "-----BEGIN ENCRYPTED PRIVATE KEY-----\n");
        assertThatThrownBy(() -> check(files)).hasMessageContaining("key.pem is encrypted");
        Files.writeString(files.key(), "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n");
        assertThatThrownBy(() -> check(files)).hasMessageContaining("key.pem has a damaged");
        Files.writeString(files.certificate(), "");
        assertThatThrownBy(() -> check(files)).hasMessageContaining("cert.pem contains no certificate");
        Files.write(files.ca(), new byte[2 << 20]);
        assertThatThrownBy(() -> check(files)).hasMessageContainingAll("ca.pem", "larger than 1 MB");
    }

    @Test
    void aKnownClientIsRefusedWithAnExpiredIntermediate() throws Exception {
        X509ExtendedTrustManager trust =
                AuthorityTrust.in(files("root mid-expired", "leaf").ca(), VerifiedCertificateCache.none());
        X509Certificate client = certificate("leaf");
        trust.checkClientTrusted(new X509Certificate[] {client, certificate("mid")}, "UNKNOWN");

        assertThatThrownBy(() ->
                        trust.checkClientTrusted(new X509Certificate[] {client, certificate("mid-expired")}, "UNKNOWN"))
                .isInstanceOf(CertificateException.class);
    }

    private static void check(TlsFiles files) throws IOException {
        GrpcServer.check(files);
        PeerTls.context(files.ca(), files.certificate(), files.key());
    }

    private static void assertConnects(TlsFiles client, TlsFiles server) throws IOException {
        check(client);
        try (GrpcServer running = GrpcServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                server,
                VerifiedCertificateCache.none(),
                List.of(),
                List.of())) {
            ManagedChannel channel = new PeerChannels(client).connect("127.0.0.1:" + running.port());
            try {
                ConnectivityState state = await().pollInterval(Duration.ofMillis(5))
                        .until(
                                () -> channel.getState(true),
                                s -> s != ConnectivityState.IDLE && s != ConnectivityState.CONNECTING);
                assertThat(state).isEqualTo(ConnectivityState.READY);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private TlsFiles files(String ca, String certificate) throws Exception {
        Path own = Files.createTempDirectory(directory, "tls");
        new Credentials(pem(ca), pem(certificate), RotaCertificates.pem(leaf.getPrivate())).writeTo(own);
        return new TlsFiles(own.resolve("ca.pem"), own.resolve("cert.pem"), own.resolve("key.pem"));
    }

    private String pem(String names) throws Exception {
        StringBuilder text = new StringBuilder();
        for (String name : names.split(" ", -1)) {
            text.append(RotaCertificates.pem(certificate(name)));
        }
        return text.toString();
    }

    /** The name is root, mid or leaf, with an optional peculiarity after a dash. */
    private X509Certificate certificate(String name) throws Exception {
        String subject = name.replaceFirst("-.*", "");
        boolean isLeaf = subject.equals("leaf");
        var builder = new JcaX509v3CertificateBuilder(
                new X500Name(isLeaf ? "CN=mid" : "CN=root"),
                BigInteger.valueOf(Integer.toUnsignedLong(name.hashCode())),
                Date.from(name.endsWith("future") ? FUTURE : Instant.EPOCH),
                Date.from(name.endsWith("expired") ? PAST : FUTURE),
                new X500Name("CN=" + subject),
                (isLeaf ? leaf : subject.equals("mid") ? mid : root).getPublic());
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(!isLeaf && !name.endsWith("noCa")));
        if (isLeaf) {
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                new GeneralName(GeneralName.uniformResourceIdentifier, "rota://coordinator/c1"),
                new GeneralName(GeneralName.iPAddress, "127.0.0.1")
            }));
        }
        switch (name) {
            case "leaf" ->
                builder.addExtension(
                        Extension.extendedKeyUsage,
                        false,
                        usage(KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth));
            case "leaf-serverAuth" ->
                builder.addExtension(Extension.extendedKeyUsage, false, usage(KeyPurposeId.id_kp_serverAuth));
            case "leaf-clientAuth" ->
                builder.addExtension(Extension.extendedKeyUsage, false, usage(KeyPurposeId.id_kp_clientAuth));
            case "leaf-encipherment" ->
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment));
            default -> {}
        }
        var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                .setProvider(BOUNCY_CASTLE)
                .build((isLeaf ? mid : root).getPrivate());
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static ExtendedKeyUsage usage(KeyPurposeId... purposes) {
        return new ExtendedKeyUsage(purposes);
    }

    private static KeyPair keys(String kind) throws GeneralSecurityException {
        if (!kind.startsWith("sec")) {
            return KeyPairGenerator.getInstance(kind).generateKeyPair();
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", BOUNCY_CASTLE);
        generator.initialize(new ECGenParameterSpec(kind));
        return generator.generateKeyPair();
    }
}
