package dev.rota.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The spellings of a text in URLs, JSON, XML, SQL, shell commands and base64. */
final class Encodings {
    /** The punctuation that common URL encoders leave as it is. */
    private static final List<String> URL_SAFE = List.of("-._", "-._*", "-._~", "-._~/", "-._~!*'()");

    /** The punctuation that common JSON encoders write as Unicode escapes. */
    private static final List<String> JSON_ESCAPED = List.of("", "<>&", "<>&='");

    private static final int MIN_BASE64 = 4;

    /** Base64 of a long token is wrapped at an unknown place, so it is also recognised by pieces of this length. */
    private static final int PIECE = 8;

    private static final int MIN_WRAPPED = 32;
    private static final int MAX_WRAPPED = 1024;

    private Encodings() {}

    /** The text itself and its spellings. */
    static Set<String> of(String text) {
        Set<String> all = new LinkedHashSet<>(List.of(text, text.replaceAll("\\p{Cntrl}", " ")));
        for (String safe : URL_SAFE) {
            for (HexFormat hex : List.of(HexFormat.of(), HexFormat.of().withUpperCase())) {
                String encoded = url(text, safe, hex);
                all.addAll(List.of(encoded, encoded.replace("%20", "+")));
            }
        }
        for (String escaped : JSON_ESCAPED) {
            for (String encoded : List.of(json(text, escaped, false), json(text, escaped, true))) {
                all.addAll(List.of(encoded, encoded.replace("/", "\\/")));
            }
        }
        for (String quote : List.of("'\\''", "'\"'\"'", "''", "\\'")) {
            all.add(text.replace("'", quote));
        }
        all.add(text.replaceAll("[\\\\\"$`]", "\\\\$0"));
        all.add(text.replaceAll("[ !\"$&'()*,;<>?\\[\\\\\\]^`{|}]", "\\\\$0"));
        String xml = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        all.add(xml);
        for (String quote : List.of("'", "&#39;", "&#039;", "&#x27;", "&apos;")) {
            all.add(xml.replace("\"", "&quot;").replace("'", quote));
        }
        addBase64(text.getBytes(UTF_8), all);
        return all;
    }

    private static String url(String text, String safe, HexFormat hex) {
        StringBuilder encoded = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            if (b > 0 && (Character.isLetterOrDigit(b) || safe.indexOf(b) >= 0)) {
                encoded.append((char) b);
            } else {
                encoded.append('%').append(hex.toHexDigits(b));
            }
        }
        return encoded.toString();
    }

    private static String json(String text, String escaped, boolean ascii) {
        StringBuilder encoded = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int named = "\"\\\n\r\t".indexOf(c);
            if (named >= 0) {
                encoded.append('\\').append("\"\\nrt".charAt(named));
            } else if (c < ' ' || escaped.indexOf(c) >= 0 || (ascii && c > '~')) {
                encoded.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                encoded.append(c);
            }
        }
        return encoded.toString();
    }

    /** Inside longer data, such as {@code user:password}, the spelling depends on the offset modulo three. */
    private static void addBase64(byte[] bytes, Set<String> all) {
        for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
            all.add(encoder.encodeToString(bytes));
            for (int offset = 0; offset < 3; offset++) {
                byte[] shifted = new byte[offset + bytes.length];
                System.arraycopy(bytes, 0, shifted, offset, bytes.length);
                // Only the characters that have no bit of a neighbouring byte.
                int from = (offset * 8 + 5) / 6;
                int to = shifted.length * 8 / 6;
                if (to - from >= MIN_BASE64) {
                    addWithPieces(encoder.encodeToString(shifted).substring(from, to), all);
                }
            }
        }
    }

    private static void addWithPieces(String base64, Set<String> all) {
        all.add(base64);
        if (base64.length() >= MIN_WRAPPED && base64.length() <= MAX_WRAPPED) {
            for (int at = 0; at < base64.length(); at += PIECE) {
                int end = Math.min(at + PIECE, base64.length());
                all.add(base64.substring(end - PIECE, end));
            }
        }
    }
}
