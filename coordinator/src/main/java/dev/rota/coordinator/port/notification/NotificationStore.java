package dev.rota.coordinator.port.notification;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Persists the notification backlog and delivery history. Storage failures are logged rather than thrown. */
public interface NotificationStore {
    /** The stored backlog; empty if there is none or it is unreadable. */
    Optional<NotificationBacklog> load();

    /** Replaces the stored backlog. */
    void keep(NotificationBacklog now);

    /** Adds an attempt to the log. */
    void add(Delivery delivery);

    /** A bounded list of the last attempt for each notification and target, newest last. */
    List<Delivery> deliveries();

    /**
     * An attempt to deliver a notification to a target.
     *
     * @param attempt the attempt number, from 1; 0 if no attempt was made
     * @param said the target's response, or why there was none
     */
    record Delivery(String target, Notification notice, Result result, int attempt, Instant at, String said) {}

    /** The outcome of an attempt. */
    enum Result implements Labelled {
        /** The target has accepted the notification. */
        DELIVERED,
        /** The delivery will be retried. */
        RETRYING,
        /** The delivery was abandoned. */
        FAILED;

        public static Optional<Result> of(String label) {
            return Labelled.find(values(), label);
        }
    }
}
