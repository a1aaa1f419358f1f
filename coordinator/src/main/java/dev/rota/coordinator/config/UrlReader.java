package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Reads and validates HTTP URLs in the configuration. */
final class UrlReader {
    private static final int MAX_URL = 2000;

    private UrlReader() {}

    /** Parses a URL, and reports an invalid one as a problem of the YAML node. */
    static Optional<URI> read(YamlNode node, String text) {
        return read(node, text, "'" + text + "'");
    }

    /** Parses a secret URL, which error messages must not show. */
    static Optional<URI> secret(YamlNode node, String text) {
        return read(node, text, "this");
    }

    private static Optional<URI> read(YamlNode node, String text, String shown) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            URI url = new URI(text);
            boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (web && url.getHost() != null && text.length() <= MAX_URL) {
                return Optional.of(url);
            }
            node.problem(shown + " is not a valid URL: expected http://host/path or https://host/path, at most "
                    + MAX_URL + " characters");
        } catch (URISyntaxException e) {
            node.problem(shown + " is not a valid URL: " + e.getReason());
        }
        return Optional.empty();
    }
}
