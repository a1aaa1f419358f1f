package dev.rota.enrollment;

import dev.rota.contract.text.Digest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/** Facts about certificates that coordinators, agents and the CLI must agree on. */
public final class RotaCertificates {
    /** The common name of an authority that Rota created starts with this. */
    public static final String AUTHORITY_NAME = "Rota CA of ";

    /** Rota's certificates are valid this long before they are issued, because the clocks of other hosts may be behind. */
    public static final Duration BACKDATING = Duration.ofMinutes(5);

    private static final Base64.Encoder BASE_64 = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private RotaCertificates() {}

    /** Whether a certificate comes from Rota's own authority, and not from a company PKI. */
    public static boolean isIssuedByRota(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().startsWith("CN=" + AUTHORITY_NAME);
    }

    /** When a certificate was issued, as far as it says. */
    public static Instant issuedAt(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(isIssuedByRota(certificate) ? BACKDATING : Duration.ZERO);
    }

    /** Whether Rota issued a certificate and less than a third of its lifetime is left. */
    public static boolean isDueForRenewal(X509Certificate certificate, Instant now) {
        Instant end = certificate.getNotAfter().toInstant();
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), end);
        return isIssuedByRota(certificate) && now.isAfter(end.minus(lifetime.dividedBy(3)));
    }

    /** The SHA-256 of the certificates in order. For one certificate, this is its usual fingerprint. */
    public static String fingerprint(List<X509Certificate> authorities) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        authorities.forEach(authority -> all.writeBytes(der(authority)));
        return "sha256:" + Digest.sha256(all.toByteArray());
    }

    public static String pem(X509Certificate certificate) {
        return pem("CERTIFICATE", der(certificate));
    }

    /** The key as unencrypted PKCS#8. */
    public static String pem(PrivateKey key) {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + BASE_64.encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    /** Parses one PEM certificate. */
    public static X509Certificate parse(String pem) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    /** A new EC P-256 key. */
    public static KeyPair newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static byte[] der(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("the certificate cannot be encoded", e);
        }
    }
}
