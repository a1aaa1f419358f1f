package dev.rota.enrollment;

import dev.rota.file.DurableFiles;
import dev.rota.net.CertificateChains;
import dev.rota.net.PemFiles;
import dev.rota.net.TlsFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The PEM files of an agent or operator, as enrolment and renewal write them. Each file is replaced atomically. */
public record IdentityFiles(Path ca, Path certificate, Path key) {
    /** The file in an operator's identity directory that lists coordinators, one {@code host:port} on each line. */
    public static final String COORDINATORS = "coordinators";

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");
    private static final Pattern PUBLIC_KEY = Pattern.compile("-----BEGIN PUBLIC KEY-----([^-]*)");

    /** The files with their usual names. */
    public static IdentityFiles in(Path directory) {
        return new IdentityFiles(
                directory.resolve("ca.pem"), directory.resolve("cert.pem"), directory.resolve("key.pem"));
    }

    /** The holder's own certificate. */
    public X509Certificate leaf() throws TlsFileException {
        return CertificateChains.leaf(PemFiles.certificates(certificate));
    }

    /**
     * Fails unless a new certificate could be stored. Otherwise the coordinator would record one that was never installed, and stop
     * warning.
     */
    public void requireRenewable() throws IOException {
        Path directory = directoryOf(certificate.toRealPath());
        if (!Files.isWritable(directory)) {
            throw new IOException(directory + " is not writable");
        }
        if (!CERTIFICATE
                .matcher(Files.readString(certificate, StandardCharsets.ISO_8859_1))
                .find()) {
            throw new IOException(certificate + " is not in PEM format");
        }
    }

    /** Replaces the certificate with a new one for the same key. The rest of its file, which may hold the key, stays as it is. */
    public void renew(String pem) throws IOException {
        X509Certificate old = leaf();
        Path file = certificate.toRealPath();
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        try {
            if (!RotaCertificates.parse(pem).getPublicKey().equals(old.getPublicKey())) {
                throw new IOException(certificate + " was replaced while it was being renewed");
            }
            for (Matcher block = CERTIFICATE.matcher(text); block.find(); ) {
                if (Arrays.equals(Base64.getMimeDecoder().decode(block.group(1)), old.getEncoded())) {
                    String renewed = text.substring(0, block.start()) + pem.strip() + text.substring(block.end());
                    DurableFiles.replace(
                            file, renewed.getBytes(StandardCharsets.ISO_8859_1), Files.getPosixFilePermissions(file));
                    return;
                }
            }
        } catch (CertificateException e) {
            throw new IOException("the coordinator sent a damaged certificate", e);
        }
        throw new IOException(certificate + " is not in PEM format");
    }

    /** The public key to certify. The pair is stored before the token is used, so a repeated enrolment presents the same key. */
    byte[] pendingKey() throws IOException {
        if (Files.exists(pending())) {
            Matcher stored = PUBLIC_KEY.matcher(Files.readString(pending(), StandardCharsets.ISO_8859_1));
            if (stored.find()) {
                return Base64.getMimeDecoder().decode(stored.group(1));
            }
        }
        try {
            KeyPair pair = RotaCertificates.newKey();
            byte[] publicKey = pair.getPublic().getEncoded();
            Path directory = directoryOf(key);
            Files.createDirectories(directoryOf(directory));
            DurableFiles.directory(directory);
            DurableFiles.replace(
                    pending(),
                    RotaCertificates.pem(pair.getPrivate()) + RotaCertificates.pem("PUBLIC KEY", publicKey),
                    "rw-------");
            return publicKey;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot generate a key: " + e.getMessage(), e);
        }
    }

    /** Puts the pending key into use. */
    void install(String authorities, String pem) throws IOException {
        DurableFiles.replace(ca, authorities, "rw-r--r--");
        DurableFiles.replace(certificate, pem, "rw-r--r--");
        DurableFiles.replace(key, RotaCertificates.pem(PemFiles.key(pending())), "rw-------");
        Files.delete(pending());
    }

    private Path pending() {
        return key.resolveSibling(key.getFileName() + ".pending");
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
    }
}
