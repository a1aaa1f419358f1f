package dev.rota.coordinator.security;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The origin of a console, in the form in which browsers send it. It is safe in a header and in a link. */
public final class WebOrigin {
    private static final Pattern FORM =
            Pattern.compile("(https://(?:[a-z0-9._-]+|\\[[0-9a-f:.]+]))(?::([1-9]\\d{0,4}))?/?");
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    private WebOrigin() {}

    /** Normalizes {@code https://HOST[:PORT]}; empty for anything else. */
    public static Optional<String> parse(String url) {
        Matcher m = FORM.matcher(url.toLowerCase(Locale.ROOT));
        if (!m.matches()) {
            return Optional.empty();
        }
        int port = m.group(2) == null ? HTTPS_PORT : Integer.parseInt(m.group(2));
        return port > MAX_PORT ? Optional.empty() : Optional.of(m.group(1) + (port == HTTPS_PORT ? "" : ":" + port));
    }
}
