package dev.rota.coordinator.security;

import dev.rota.enrollment.RotaCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** Decodes the PEM certificate and key of an authority. */
final class Pem {
    private Pem() {}

    static X509Certificate certificate(String text, String source) throws IOException {
        try {
            return RotaCertificates.parse(text);
        } catch (CertificateException e) {
            throw new IOException(source + ": not a certificate in PEM form", e);
        }
    }

    static PrivateKey ecKey(String text, String source) throws IOException {
        try {
            String body = text.replaceAll("-----[A-Z ]+-----", "");
            byte[] bytes = Base64.getMimeDecoder().decode(body);
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(bytes));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(source + ": not an EC key in PKCS#8 PEM form", e);
        }
    }
}
