package dev.rota.agent.action.compose.rule;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The official images that copy their application into a mount only while it is empty. A new image does not change that copy. */
public enum InstalledOnce {
    WORDPRESS("wp-includes/version.php", "\\$wp_version\\s*=\\s*'"),
    MATOMO("core/Version.php", "const VERSION\\s*=\\s*'"),
    JOOMLA("administrator/manifests/files/joomla.xml", "<version>"),
    YOURLS("includes/version.php", "'YOURLS_VERSION',\\s*'"),
    BACKDROP("core/includes/bootstrap.inc", "'BACKDROP_VERSION',\\s*'");

    private static final String DIRECTORY = "/var/www/html";

    private final String file;
    private final String beforeVersion;

    InstalledOnce(String file, String beforeVersion) {
        this.file = file;
        this.beforeVersion = beforeVersion;
    }

    /** By the image's name, also in a mirror. */
    public static Optional<InstalledOnce> of(String reference) {
        return Stream.of(values())
                .filter(application -> reference.matches("(.*/)?" + application.label() + "([:@][^/]*)?"))
                .findFirst();
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The path in the container that states the application's version. */
    public String versionFile() {
        return DIRECTORY + "/" + file;
    }

    /** From the text of that file. */
    public Optional<String> version(String text) {
        return Pattern.compile(beforeVersion + "(\\d+(?:\\.\\d+)*)")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Why Rota does not upgrade it. */
    public String objection() {
        return label() + " is in the mount " + DIRECTORY + ", which a new image does not change; run its own updater."
                + " For PHP and the web server, run 'docker compose pull' and 'docker compose up -d'";
    }
}
