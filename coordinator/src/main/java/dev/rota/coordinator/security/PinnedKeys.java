package dev.rota.coordinator.security;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.port.release.ReleaseSources.VerificationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.api.OpenPGPApi;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPDetachedSignatureProcessor;
import org.bouncycastle.openpgp.api.OpenPGPSignature.OpenPGPDocumentSignature;
import org.bouncycastle.openpgp.api.bc.BcOpenPGPApi;

/** Verifies detached OpenPGP signatures. The library checks revocation, expiry, key usage and the strength of the algorithms. */
public final class PinnedKeys {
    private final OpenPGPApi pgp = new BcOpenPGPApi();
    private final List<OpenPGPCertificate> keys;

    /** Reads public keys, armored or binary. */
    public PinnedKeys(ByteString file) throws IOException {
        try {
            keys = pgp.readKeyOrCertificate().parseCertificates(file.toByteArray());
        } catch (IOException | RuntimeException e) {
            throw new IOException("it does not consist of OpenPGP public keys", e);
        }
        if (keys.isEmpty()) {
            throw new IOException("it has no OpenPGP public key");
        }
    }

    /** Returns the fingerprint of the primary key that signed the content. */
    public String verify(String name, InputStream content, byte[] signature) throws VerificationException {
        try {
            OpenPGPDetachedSignatureProcessor verifier =
                    pgp.verifyDetachedSignature().addSignatures(new ByteArrayInputStream(signature));
            keys.forEach(verifier::addVerificationCertificate);
            for (OpenPGPDocumentSignature found : verifier.process(content)) {
                if (found.isValid()) {
                    return HexFormat.of()
                            .withUpperCase()
                            .formatHex(found.getIssuerCertificate().getFingerprint());
                }
            }
        } catch (IOException | PGPException | RuntimeException e) {
            throw new VerificationException("the signature of " + name + " cannot be verified: " + e.getMessage(), e);
        }
        throw new VerificationException(name + " has no valid signature by a pinned key");
    }
}
