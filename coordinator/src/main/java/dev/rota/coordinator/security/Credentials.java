package dev.rota.coordinator.security;

import dev.rota.net.CertificateChains;
import dev.rota.net.PemFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.Optional;

/** The CA certificate, own certificate and private key of a TLS endpoint, in PEM format. */
public record Credentials(String ca, String certificate, String key) {
    public static final String CA_FILE = "ca.pem";
    public static final String CERTIFICATE_FILE = "cert.pem";
    public static final String KEY_FILE = "key.pem";

    /**
     * Writes {@code ca.pem}, {@code cert.pem} and {@code key.pem} (mode 0600) into a directory, made with mode 0700 where it is
     * missing.
     *
     * @throws FileAlreadyExistsException when one of them is there already; nothing is written then
     */
    public void writeTo(Path directory) throws IOException {
        PrivateFiles.requireAbsent(
                directory.resolve(CA_FILE), directory.resolve(CERTIFICATE_FILE), directory.resolve(KEY_FILE));
        PrivateFiles.createDirectory(directory);
        PrivateFiles.writePrivate(directory.resolve(KEY_FILE), key);
        PrivateFiles.writePublic(directory.resolve(CERTIFICATE_FILE), certificate);
        PrivateFiles.writePublic(directory.resolve(CA_FILE), ca);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "Credentials";
    }

    /**
     * The identity of the certificate in a PEM file; empty if it has none.
     *
     * @throws IOException when the file cannot be read
     */
    public static Optional<Identity> owner(Path certificate) throws IOException {
        return Identity.of(CertificateChains.leaf(PemFiles.certificates(certificate)));
    }
}
