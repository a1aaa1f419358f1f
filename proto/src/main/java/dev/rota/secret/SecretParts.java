package dev.rota.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a compound secret, such as a header or a URL, into the parts that a program may print by themselves. */
final class SecretParts {
    /** A shorter part would mostly match unrelated text. */
    private static final int MIN_LENGTH = 6;

    private static final Pattern BASIC = Pattern.compile("(?i)Basic +((?:[a-z0-9+/]{4})*(?:[a-z0-9+/]{2,3}=*)?)");

    /** The first group of each is a part. */
    private static final List<Pattern> PARTS = List.of(
            Pattern.compile("^(?i:Basic|Bearer|Token) +(\\S+)$"),
            Pattern.compile("^[\\w.@-]+:(?!//)(.+)$"),
            Pattern.compile("^[\\w+]+://[^/:]*:([^/]+)@"),
            Pattern.compile("^https?://[^/]+/(.{12,})$"),
            Pattern.compile("^https?://[^/]+/[^?]*/([^/?]{12,})"),
            Pattern.compile("(?i)(?:password|token|secret|key|sig)=([^&;\\s]+)"));

    private SecretParts() {}

    /** The secret itself and its parts. */
    static Set<String> of(String secret) {
        Set<String> parts = new LinkedHashSet<>();
        split(secret.strip(), parts);
        return parts;
    }

    private static void split(String text, Set<String> parts) {
        if (!parts.add(text)) {
            return;
        }
        Set<String> found = new LinkedHashSet<>(text.lines().map(String::strip).toList());
        for (Pattern pattern : PARTS) {
            pattern.matcher(text).results().forEach(match -> found.add(match.group(1)));
        }
        Matcher basic = BASIC.matcher(text);
        if (basic.matches()) {
            found.add(new String(Base64.getDecoder().decode(basic.group(1).replace("=", "")), UTF_8));
        }
        // A secret that was taken from a URL or a configuration file may still be escaped.
        found.add(
                URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8));
        found.add(text.replaceAll("\\\\(\\p{Punct})", "$1"));
        found.stream().filter(part -> part.length() >= MIN_LENGTH).forEach(part -> split(part, parts));
    }
}
