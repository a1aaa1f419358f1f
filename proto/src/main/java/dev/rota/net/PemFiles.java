package dev.rota.net;

import dev.rota.input.InputFiles;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys. Text between PEM blocks, and blocks of other kinds, are ignored. */
public final class PemFiles {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN ((?:X509 |TRUSTED )?CERTIFICATE|PKCS7)-----([^-]*)");

    private PemFiles() {}

    /** The certificates of a PEM, DER or PKCS#7 file; at least one. */
    public static List<X509Certificate> certificates(Path file) throws TlsFileException {
        byte[] content = read(file);
        List<Certificate> all = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            Matcher block = CERTIFICATE.matcher(new String(content, StandardCharsets.ISO_8859_1));
            while (block.find()) {
                InputStream der =
                        new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(2)));
                if (block.group(1).startsWith("TRUSTED")) {
                    // OpenSSL's trust settings follow the certificate.
                    all.add(factory.generateCertificate(der));
                } else {
                    all.addAll(factory.generateCertificates(der));
                }
            }
            if (all.isEmpty()) {
                all.addAll(factory.generateCertificates(new ByteArrayInputStream(content)));
            }
        } catch (CertificateException | IllegalArgumentException e) {
            throw new TlsFileException(file, "has no readable PEM certificate, or a damaged one: " + e.getMessage(), e);
        }
        if (all.isEmpty()) {
            throw new TlsFileException(file, "contains no certificate");
        }
        return all.stream().map(X509Certificate.class::cast).distinct().toList();
    }

    /** The unencrypted RSA or EC key of a PEM file in PKCS#8, PKCS#1 or SEC 1 format. */
    public static PrivateKey key(Path file) throws TlsFileException {
        try {
            return PrivateKeys.fromPem(new String(read(file), StandardCharsets.ISO_8859_1));
        } catch (InvalidKeySpecException e) {
            throw new TlsFileException(file, String.valueOf(e.getMessage()), e);
        }
    }

    private static byte[] read(Path file) throws TlsFileException {
        try {
            return InputFiles.bytes(file, MAX_BYTES);
        } catch (FileSystemException e) {
            throw new TlsFileException(file, "cannot be used: " + e.getReason(), e);
        }
    }
}
