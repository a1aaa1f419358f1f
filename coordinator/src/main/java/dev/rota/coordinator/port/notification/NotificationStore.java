package dev.rota.coordinator.port.notification;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Persists the notification backlog and delivery history. Storage failures are logged rather than thrown. */
public interface NotificationStore {
    /** What was kept last; empty when nothing was, or it cannot be read. */
    Optional<NotificationBacklog> load();

    /** Takes the place of what was kept before. */
    void keep(NotificationBacklog now);

    /** Adds an attempt to the log. */
    void add(Delivery delivery);

    /** The last attempt for each notice and target, the newest last; a bounded number of them. */
    List<Delivery> deliveries();

    /**
     * An attempt to tell a target something.
     *
     * @param attempt counted from 1; 0 when there was none
     * @param said what the target answered, or why it did not
     */
    record Delivery(String target, Notification notice, Result result, int attempt, Instant at, String said) {}

    /** What became of it. */
    enum Result {
        /** The target has taken it. */
        DELIVERED("delivered"),
        /** It is tried again. */
        RETRYING("retrying"),
        /** It is not tried any more. */
        FAILED("failed");

        private final String label;

        Result(String label) {
            this.label = label;
        }

        /** The word for operators, JSON and the log. */
        public String label() {
            return label;
        }

        /** The one with that word. */
        public static Optional<Result> of(String label) {
            return List.of(values()).stream().filter(r -> r.label.equals(label)).findFirst();
        }
    }
}
