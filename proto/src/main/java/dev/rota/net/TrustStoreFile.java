package dev.rota.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;

/** Converts the host's PEM bundle of certificate authorities into a Java trust store. The packages run it on hosts without Java. */
public final class TrustStoreFile {
    private TrustStoreFile() {}

    /** Takes the bundle and the store, which is replaced atomically. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        // Unlike PKCS #12, this format can be read without its password.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (InputStream bundle = Files.newInputStream(Path.of(arguments[0]))) {
            for (Certificate authority : CertificateFactory.getInstance("X.509").generateCertificates(bundle)) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
        }
        if (store.size() == 0) {
            throw new CertificateException(arguments[0] + " contains no certificate");
        }
        Path partial = Path.of(arguments[1] + ".new");
        try (OutputStream out = Files.newOutputStream(partial)) {
            store.store(out, "changeit".toCharArray());
        }
        Files.move(partial, Path.of(arguments[1]), StandardCopyOption.ATOMIC_MOVE);
    }
}
