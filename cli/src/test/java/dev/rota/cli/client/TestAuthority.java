package dev.rota.cli.client;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority for one test. */
final class TestAuthority {
    private static final X500Name NAME = new X500Name("CN=test authority");

    private final KeyPair keys = newKeys();
    private final X509CertificateHolder certificate;

    /** The period in which a certificate is valid. */
    record Validity(Instant from, Instant to) {
        static Validity current() {
            Instant now = Instant.now();
            return new Validity(now.minus(Duration.ofHours(1)), now.plus(Duration.ofHours(1)));
        }
    }

    TestAuthority() {
        this(Validity.current());
    }

    TestAuthority(Validity validity) {
        certificate = certificate(NAME, keys, true, validity);
    }

    /** Writes an identity that the authority vouches for, valid for localhost, into a new directory. */
    Path identity(Path directory) throws IOException {
        return identity(directory, Validity.current());
    }

    Path identity(Path directory, Validity validity) throws IOException {
        KeyPair own = newKeys();
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("ca.pem"), pem("CERTIFICATE", certificate.getEncoded()));
        Files.writeString(
                directory.resolve("cert.pem"),
                pem(
                        "CERTIFICATE",
                        certificate(new X500Name("CN=someone"), own, false, validity)
                                .getEncoded()));
        Path key = directory.resolve("key.pem");
        Files.writeString(key, pem("PRIVATE KEY", own.getPrivate().getEncoded()));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        return directory;
    }

    private X509CertificateHolder certificate(X500Name subject, KeyPair owner, boolean authority, Validity validity) {
        try {
            return new JcaX509v3CertificateBuilder(
                            NAME,
                            BigInteger.valueOf(System.identityHashCode(owner)),
                            Date.from(validity.from()),
                            Date.from(validity.to()),
                            subject,
                            owner.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(authority))
                    .addExtension(
                            Extension.subjectAlternativeName,
                            false,
                            new GeneralNames(new GeneralName(GeneralName.dNSName, "localhost")))
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String pem(String type, byte[] content) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
                + "\n-----END " + type + "-----\n";
    }
}
