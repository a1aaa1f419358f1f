package dev.rota.coordinator.port.notification;

import dev.rota.coordinator.codec.notification.NotificationTemplate;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationKind;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A webhook or command that receives notifications, with its filters.
 *
 * @param kinds what of
 * @param clusters about which; empty: all
 * @param timeout how long one attempt may take
 */
public record NotificationTarget(
        String name, Way way, SortedSet<NotificationKind> kinds, SortedSet<String> clusters, Duration timeout) {
    /** Copies the sets. */
    public NotificationTarget {
        kinds = Collections.unmodifiableSortedSet(new TreeSet<>(kinds));
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
    }

    /** Whether it is told that. */
    public boolean wants(Notification n) {
        boolean about = clusters.isEmpty() || n.clusters().isEmpty() || !Collections.disjoint(clusters, n.clusters());
        return about && (n.kind() == NotificationKind.TEST || kinds.contains(n.kind()));
    }

    /** The labels of the kinds that were chosen; empty: all. */
    public List<String> chosen() {
        return kinds.equals(everything())
                ? List.of()
                : kinds.stream().map(NotificationKind::label).toList();
    }

    /** How it is told. */
    public sealed interface Way {
        /** In one line, without what is secret. */
        String what();
    }

    /**
     * By a request to a web server. In the addresses of chat systems the path is a secret, so nothing shows it.
     *
     * @param headers further ones, by name
     */
    public record Web(URI url, SortedMap<String, String> headers, NotificationTemplate template) implements Way {
        /** Copies the map. */
        public Web {
            headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
        }

        @Override
        public String what() {
            String port = url.getPort() < 0 ? "" : ":" + url.getPort();
            return "POST " + url.getScheme() + "://" + url.getHost() + port + "/..., " + template.label();
        }

        @Override
        public String toString() {
            return what();
        }
    }

    /** By a command on the coordinator's host, which has it in its environment and, as JSON, on its standard input. */
    public record Run(List<String> command) implements Way {
        /** Copies the words. */
        public Run {
            command = List.copyOf(command);
        }

        @Override
        public String what() {
            // The arguments may be a webhook's URL or a token.
            return "run " + command.stream().findFirst().orElse("") + (command.size() > 1 ? " ..." : "");
        }
    }

    /** Chosen by nobody: everything there is. */
    public static SortedSet<NotificationKind> everything() {
        SortedSet<NotificationKind> all = new TreeSet<>(List.of(NotificationKind.values()));
        all.remove(NotificationKind.TEST);
        return all;
    }
}
