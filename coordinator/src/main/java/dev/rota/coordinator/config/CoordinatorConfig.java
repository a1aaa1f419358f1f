package dev.rota.coordinator.config;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.domain.access.CertificateOwners;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.release.ReleaseSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The coordinator's configuration, with paths resolved against the file's directory.
 *
 * @param name this coordinator's name
 * @param data directory of journal, artifacts and keys
 * @param listen where agents and operators connect
 * @param tls its certificate, key and authority; in {@code data/tls} unless the file says otherwise
 * @param recipes the built-in ones and those of the recipes directory
 * @param heartbeat the agents' heartbeat interval
 * @param observe the interval of periodic agent observations
 * @param inventory the clusters and their nodes
 * @param coordinators all members of the journal, this one included; empty when this coordinator is alone
 * @param failureDetection how soon an unresponsive coordinator counts as failed
 * @param clockSkew the maximum skew between this host's clock and the others
 * @param checks external checks by cluster name
 * @param commands the commands that scripts may run, by name
 * @param notifications the notification targets
 * @param review when clusters require a review of release notes unless they say otherwise
 * @param web the console; empty if it is not served
 * @param oidc the console's identity provider; empty if it has none
 * @param metrics where metrics and health are served; empty if they are not
 * @param copies where the clusters' backups are copied to
 * @param file the file that this was read from
 * @param shared the digests of the {@link SharedSettings}
 */
public record CoordinatorConfig(
        String name,
        Path data,
        Listen listen,
        Tls tls,
        Recipes recipes,
        Duration heartbeat,
        Duration observe,
        Inventory inventory,
        List<Member> coordinators,
        FailureDetection failureDetection,
        Duration clockSkew,
        Map<String, ClusterChecks> checks,
        Map<String, NamedCommand> commands,
        List<NotificationTarget> notifications,
        ReviewRule review,
        Optional<Web> web,
        Optional<ProviderSettings> oidc,
        Optional<Listen> metrics,
        ReleaseSettings releases,
        CopyPolicy.Table copies,
        Path file,
        Map<String, String> shared) {
    public CoordinatorConfig {
        coordinators = List.copyOf(coordinators);
        checks = Map.copyOf(checks);
        commands = Map.copyOf(commands);
        notifications = List.copyOf(notifications);
    }

    /** A host name or address of this host, and a port; port 0 selects a free one. */
    public record Listen(String host, int port) {
        private static final Pattern HOST_AND_PORT =
                Pattern.compile("(?:\\[(?<v6>[0-9a-fA-F:.]+)]|(?<host>[^\\[\\]:\\s]+)):(?<port>\\d{1,5})");

        /** Reads {@code host:port}, or {@code [address]:port}. */
        public static Optional<Listen> parse(String text) {
            Matcher m = HOST_AND_PORT.matcher(text);
            if (!m.matches() || Integer.parseInt(m.group("port")) > 65_535) {
                return Optional.empty();
            }
            String v6 = m.group("v6");
            return Optional.of(new Listen(v6 == null ? m.group("host") : v6, Integer.parseInt(m.group("port"))));
        }

        /** Resolves the host. */
        public InetSocketAddress address() throws UnknownHostException {
            return new InetSocketAddress(InetAddress.getAllByName(host)[0], port);
        }

        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * One of the coordinators.
     *
     * @param address where agents and operators reach it
     * @param peer where the other coordinators reach it
     */
    public record Member(String name, Listen address, Listen peer) {}

    /** How soon an unresponsive coordinator counts as failed. */
    public enum FailureDetection {
        /** Tolerates the pauses of a busy machine. */
        NORMAL,
        /** For dedicated machines. */
        FAST
    }

    /**
     * The web console.
     *
     * @param url where browsers reach it, as {@code https://HOST[:PORT]}; empty if that follows from {@code listen}
     * @param certificate a PEM file with its chain
     */
    public record Web(Listen listen, Optional<String> url, Path certificate, Path key) {}

    /** PEM files. */
    public record Tls(Path ca, Path certificate, Path key) {}

    /**
     * Reads the file and the recipes it points to.
     *
     * @throws ConfigException listing every problem with file, line and column, also when the file cannot be read
     */
    public static CoordinatorConfig load(Path file) {
        return new ConfigReader(file).read();
    }

    /** Whose certificates and accounts belong together. */
    public CertificateOwners owners() {
        return oidc.map(ProviderSettings::owners).orElse(CertificateOwners.NONE);
    }
}
