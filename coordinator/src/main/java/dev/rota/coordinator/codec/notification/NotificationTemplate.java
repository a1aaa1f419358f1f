package dev.rota.coordinator.codec.notification;

import dev.rota.coordinator.domain.notification.Notification;

/** Renders a notification as a payload for its receiver. */
public interface NotificationTemplate {
    /** A short name for display. */
    String label();

    String contentType();

    /** The request body: a few kilobytes plus the template's own text. */
    String body(Notification n);
}
