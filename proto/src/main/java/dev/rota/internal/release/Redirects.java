package dev.rota.internal.release;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the {@code Location} of an HTTP redirect as leniently as browsers do. */
final class Redirects {
    static final Set<Integer> STATUSES = Set.of(300, 301, 302, 303, 307, 308);
    static final int MAX_PORT = 65_535;

    private static final Pattern PARTS = Pattern.compile(
            "(?s)(?:(?<scheme>[A-Za-z][A-Za-z0-9+.-]*):)?(?://(?:[^/?#]*@)?(?<server>[^/?#]*))?(?<path>[^?#]*)(?<query>\\?[^#]*)?.*");
    private static final Pattern SERVER = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5})?)?");
    private static final Pattern UNSAFE = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]|%(?!\\p{XDigit}{2})");

    private Redirects() {}

    /**
     * The next URL, without credentials or a fragment.
     *
     * @param location one character per byte, as the JDK reads headers
     * @throws IOException if it must not or cannot be followed; the message omits the URL, which may be signed
     */
    static URI target(URI from, String location) throws IOException {
        Matcher parts = PARTS.matcher(location.strip());
        if (location.isBlank() || !parts.matches()) {
            throw new IOException("the redirect has no location");
        }
        String scheme =
                requireNonNullElse(parts.group("scheme"), from.getScheme()).toLowerCase(Locale.ROOT);
        if (!scheme.equals("https") && !scheme.equalsIgnoreCase(from.getScheme())) {
            throw new IOException(
                    "the server redirects from " + from.getScheme() + " to " + scheme + ", which is not allowed");
        }
        Matcher server = SERVER.matcher(requireNonNullElse(parts.group("server"), from.getRawAuthority()));
        if (!server.matches() || Integer.parseInt(requireNonNullElse(server.group("port"), "0")) > MAX_PORT) {
            throw new IOException("the server redirects to an invalid host or port");
        }
        String path = escape(parts.group("path"));
        if (parts.group("server") == null && !path.startsWith("/")) {
            String base = from.getRawPath();
            path = path.isEmpty() ? base : base.substring(0, base.lastIndexOf('/') + 1) + path;
        }
        try {
            return new URI(scheme + "://" + server.group() + withoutDots(path)
                    + escape(requireNonNullElse(parts.group("query"), "")));
        } catch (URISyntaxException e) {
            throw new IOException("the server redirects to an invalid URL: " + e.getReason(), e);
        }
    }

    /** Unlike {@link URI#normalize}, keeps double slashes, which are significant in object stores. */
    private static String withoutDots(String path) {
        Deque<String> segments = new ArrayDeque<>();
        for (String segment : path.replaceFirst("^/", "").split("/", -1)) {
            if (segment.equals("..")) {
                segments.pollLast();
            } else if (!segment.equals(".")) {
                segments.addLast(segment);
            }
        }
        return "/" + String.join("/", segments);
    }

    private static String escape(String text) {
        return UNSAFE.matcher(text)
                .replaceAll(unsafe -> "%%%02X".formatted((int) unsafe.group().charAt(0)));
    }
}
