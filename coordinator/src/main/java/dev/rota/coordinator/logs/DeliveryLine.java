package dev.rota.coordinator.logs;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationStore.Result;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Formats and parses a notification delivery attempt as a tab-separated line. */
final class DeliveryLine {
    private static final int PARTS = 14;

    private DeliveryLine() {}

    static String of(Delivery d) {
        Notification n = d.notice();
        return String.join(
                "\t",
                d.at().toString(),
                d.target(),
                d.result().label(),
                Integer.toString(d.attempt()),
                d.said().replace('\t', ' '),
                n.id().toString(),
                n.at().toString(),
                n.kind().label(),
                n.code(),
                String.join(",", n.clusters()),
                n.rollout(),
                n.node(),
                n.command(),
                n.sentence());
    }

    /** Parses a line; empty if it is malformed, such as one truncated by a full disk. */
    static Optional<Delivery> parse(String line) {
        String[] p = line.split("\t", -1);
        if (p.length != PARTS || !p[3].matches("\\d{1,9}")) {
            return Optional.empty();
        }
        Optional<Instant> at = instant(p[0]);
        Optional<Result> result = Result.of(p[2]);
        Optional<Notification> notice = notice(p);
        return at.isEmpty() || result.isEmpty()
                ? Optional.empty()
                : notice.map(n -> new Delivery(p[1], n, result.get(), Integer.parseInt(p[3]), at.get(), p[4]));
    }

    private static Optional<Notification> notice(String[] p) {
        Optional<NotificationId> id = NotificationId.parse(p[5]);
        Optional<Instant> at = instant(p[6]);
        Optional<NotificationKind> kind = NotificationKind.of(p[7]);
        List<String> clusters = p[9].isEmpty() ? List.of() : List.of(p[9].split(","));
        return id.isEmpty() || at.isEmpty() || kind.isEmpty()
                ? Optional.empty()
                : Optional.of(new Notification(
                        id.get(), kind.get(), p[8], new TreeSet<>(clusters), p[10], p[11], p[13], at.get(), p[12]));
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
