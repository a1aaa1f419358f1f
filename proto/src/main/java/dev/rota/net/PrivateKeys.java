package dev.rota.net;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes private keys. The JDK reads only PKCS#8 (RFC 5208), so the older formats are wrapped in it. */
public final class PrivateKeys {
    private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*)");

    private static final String RSA_ALGORITHM = "06092a864886f70d0101010500";
    private static final String EC_ALGORITHM = "06072a8648ce3d0201";
    /** P-256 and P-384. BoringSSL, which gRPC uses, fails the handshake with other curves and with Ed25519. */
    private static final Set<String> CURVES = Set.of("06082a8648ce3d030107", "06052b81040022");

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xa0;

    private PrivateKeys() {}

    /** The unencrypted RSA or EC key in a PEM text. The message of a failure follows the name of the source. */
    public static PrivateKey fromPem(String text) throws InvalidKeySpecException {
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED")) {
            throw new InvalidKeySpecException(
                    "is encrypted; remove the passphrase with: openssl pkey -in FILE -out NEW");
        }
        Matcher block = KEY.matcher(text);
        if (!block.find()) {
            throw new InvalidKeySpecException(
                    "has no PEM private key; convert DER with 'openssl pkey', and PKCS#12 with 'openssl pkcs12 -nodes'");
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(block.group(2));
            return switch (block.group(1)) {
                case "RSA " -> fromPkcs1(der);
                case "EC " -> fromSec1(der);
                default -> fromPkcs8(der);
            };
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new InvalidKeySpecException(
                    "has a damaged or unsupported key; use RSA, or EC with the named curve P-256 or P-384", e);
        }
    }

    private static PrivateKey fromPkcs8(byte[] der) throws GeneralSecurityException, IOException {
        ECPrivateKey key;
        try {
            key = (ECPrivateKey) KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (InvalidKeySpecException notEc) {
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der));
        }
        AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
        curve.init(key.getParams());
        if (!CURVES.contains(HexFormat.of().formatHex(curve.getEncoded()))) {
            throw new InvalidKeySpecException("unsupported curve " + curve);
        }
        return key;
    }

    private static PrivateKey fromPkcs1(byte[] der) throws GeneralSecurityException, IOException {
        return wrap(encode(SEQUENCE, HexFormat.of().parseHex(RSA_ALGORITHM)), der);
    }

    /** RFC 5915: a version, the secret, and the curve. */
    private static PrivateKey fromSec1(byte[] der) throws GeneralSecurityException, IOException {
        try {
            ByteBuffer fields = ByteBuffer.wrap(next(ByteBuffer.wrap(der), SEQUENCE));
            next(fields, INTEGER);
            next(fields, OCTET_STRING);
            return wrap(encode(SEQUENCE, HexFormat.of().parseHex(EC_ALGORITHM), next(fields, CURVE)), der);
        } catch (BufferUnderflowException e) {
            throw new InvalidKeySpecException("the key is incomplete", e);
        }
    }

    public static boolean arePair(PrivateKey key, PublicKey certified) {
        try {
            Signature signature =
                    Signature.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            return signature.verify(signed);
        } catch (GeneralSecurityException otherKind) {
            return false;
        }
    }

    private static PrivateKey wrap(byte[] algorithm, byte[] key) throws GeneralSecurityException, IOException {
        return fromPkcs8(encode(SEQUENCE, encode(INTEGER, new byte[1]), algorithm, encode(OCTET_STRING, key)));
    }

    /** The content of the next DER value. A key on a named curve is shorter than 256 bytes. */
    private static byte[] next(ByteBuffer in, int tag) throws InvalidKeySpecException {
        int found = Byte.toUnsignedInt(in.get());
        int length = Byte.toUnsignedInt(in.get());
        if (found != tag || length > 0x81) {
            throw new InvalidKeySpecException("not a key on a named curve");
        }
        byte[] content = new byte[length == 0x81 ? Byte.toUnsignedInt(in.get()) : length];
        in.get(content);
        return content;
    }

    /** A DER value of less than 64 KB. */
    private static byte[] encode(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
