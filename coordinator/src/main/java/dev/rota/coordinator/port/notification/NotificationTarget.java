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
 * @param kinds the subscribed kinds
 * @param clusters the subscribed clusters; empty for all
 * @param timeout the timeout of one attempt
 */
public record NotificationTarget(
        String name, Way way, SortedSet<NotificationKind> kinds, SortedSet<String> clusters, Duration timeout) {
    public NotificationTarget {
        kinds = Collections.unmodifiableSortedSet(new TreeSet<>(kinds));
        clusters = Collections.unmodifiableSortedSet(new TreeSet<>(clusters));
    }

    /** Whether the notification passes the target's filters. */
    public boolean wants(Notification n) {
        boolean about = clusters.isEmpty() || n.clusters().isEmpty() || !Collections.disjoint(clusters, n.clusters());
        return about && (n.kind() == NotificationKind.TEST || kinds.contains(n.kind()));
    }

    /** The labels of the subscribed kinds; empty for all. */
    public List<String> chosen() {
        return kinds.equals(everything())
                ? List.of()
                : kinds.stream().map(NotificationKind::label).toList();
    }

    /** The delivery method. */
    public sealed interface Way {
        /** A one-line description without secrets. */
        String what();
    }

    /**
     * A webhook. The URL's path is never shown, because chat systems use it as a secret.
     *
     * @param headers additional headers, by name
     */
    public record Web(URI url, SortedMap<String, String> headers, NotificationTemplate template) implements Way {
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

    /** A command on the coordinator's host. It gets the notification in its environment, and as JSON on its standard input. */
    public record Run(List<String> command) implements Way {
        public Run {
            command = List.copyOf(command);
        }

        @Override
        public String what() {
            // The arguments may be a webhook's URL or a token.
            return "run " + command.stream().findFirst().orElse("") + (command.size() > 1 ? " ..." : "");
        }
    }

    /** The default subscription: all kinds except the test, which is always delivered. */
    public static SortedSet<NotificationKind> everything() {
        SortedSet<NotificationKind> all = new TreeSet<>(List.of(NotificationKind.values()));
        all.remove(NotificationKind.TEST);
        return all;
    }
}
