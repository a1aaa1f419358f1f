package dev.rota.coordinator.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rota.input.EncodedText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.api.OpenPGPApi;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;

/** Reads a file of OpenPGP public keys: binary, or armored with any text between the keys. */
final class KeyFile {
    private static final String BEGIN = "-----BEGIN PGP PUBLIC KEY BLOCK-----";
    private static final String END = "-----END PGP PUBLIC KEY BLOCK-----";

    private KeyFile() {}

    /** Copies of one key are merged, so that an old copy hides neither an extension nor a revocation. */
    static List<OpenPGPCertificate> read(OpenPGPApi pgp, byte[] file) throws IOException {
        Map<String, OpenPGPCertificate> keys = new LinkedHashMap<>();
        try {
            for (byte[] block : blocks(file)) {
                for (OpenPGPCertificate key : pgp.readKeyOrCertificate().parseCertificates(block)) {
                    OpenPGPCertificate copy = keys.get(key.getPrettyFingerprint());
                    keys.put(key.getPrettyFingerprint(), copy == null ? key : OpenPGPCertificate.join(copy, key));
                }
            }
        } catch (IOException | PGPException | RuntimeException e) {
            throw new IOException("it does not consist of complete OpenPGP public keys", e);
        }
        if (keys.isEmpty()) {
            throw new IOException("it has no OpenPGP public key");
        }
        return List.copyOf(keys.values());
    }

    /** Each armored block without the indentation, blank lines and encoding that a web page or an editor gave it. */
    private static List<byte[]> blocks(byte[] file) throws IOException {
        String text = EncodedText.of(file).decodeLeniently().replace('\u00a0', ' ');
        String[] parts = text.split(BEGIN, -1);
        if (parts.length < text.split(END, -1).length) {
            throw new IOException("a key does not begin");
        }
        List<byte[]> blocks = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            int end = parts[i].indexOf(END);
            if (end < 0) {
                throw new IOException("a key does not end");
            }
            String body = parts[i].substring(0, end)
                    .lines()
                    .map(line -> line.replaceAll("\\h", ""))
                    .filter(line -> !line.isEmpty() && !line.contains(":"))
                    .collect(Collectors.joining("\n"));
            blocks.add((BEGIN + "\n\n" + body + "\n" + END + "\n").getBytes(US_ASCII));
        }
        return blocks.isEmpty() ? List.of(file) : blocks;
    }
}
