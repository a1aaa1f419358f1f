package dev.rota.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A file name, path or link target as the bytes that the kernel sees. {@link Path#toString} and {@code Path.of(String)}
 * convert with the locale's encoding and lose what it cannot express; file URIs keep every byte.
 *
 * @param bytes one character from 0 to 255 for each byte
 */
public record RawPath(String bytes) {
    /** {@link Path#toUri} appends a slash to a directory. Nothing below this is one. */
    private static final String NOWHERE = "/dev/null/";

    private static final Pattern INNER_EXTRA_SLASH = Pattern.compile("(?<=[^/]/)/(?=/*[^/])/*");

    public static RawPath of(byte[] bytes) {
        return new RawPath(new String(bytes, ISO_8859_1));
    }

    public static RawPath of(Path path) {
        String text = path.toString();
        if (isAscii(text)) {
            return new RawPath(text);
        }
        String escaped = Path.of(NOWHERE)
                .resolve(path.subpath(0, path.getNameCount()))
                .toUri()
                .getRawPath();
        String relative = URLDecoder.decode(escaped.substring(NOWHERE.length()).replace("+", "%2B"), ISO_8859_1);
        return new RawPath(path.isAbsolute() ? "/" + relative : relative);
    }

    /** The path with these bytes. Java cannot express more than two slashes in a row, or more than one at either end. */
    public Path toPath() {
        if (isAscii(bytes) && !bytes.endsWith("/") && !bytes.contains("//")) {
            return Path.of(bytes);
        }
        return INNER_EXTRA_SLASH
                .splitAsStream(bytes)
                .map(RawPath::throughUri)
                .reduce(Path::resolve)
                .orElseThrow();
    }

    private static Path throughUri(String bytes) {
        byte[] relative = bytes.replaceFirst("^/+", "").getBytes(ISO_8859_1);
        Path path =
                Path.of(URI.create("file:///" + HexFormat.of().withPrefix("%").formatHex(relative)));
        return bytes.startsWith("/") ? path : path.subpath(0, path.getNameCount());
    }

    /** Everything before the last slash; empty if there is none. */
    RawPath parent() {
        return new RawPath(bytes.substring(0, Math.max(0, bytes.lastIndexOf('/'))));
    }

    boolean isUtf8() {
        return equals(of(decoded().getBytes(UTF_8)));
    }

    private String decoded() {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 127) {
                return false;
            }
        }
        return true;
    }

    /** For messages: control characters, and the high bytes of a name that is not UTF-8, are octal escapes. */
    @Override
    public String toString() {
        boolean utf8 = isUtf8();
        return (utf8 ? decoded() : bytes)
                .codePoints()
                .mapToObj(c -> c < ' ' || (c > '~' && !utf8) ? "\\%03o".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
