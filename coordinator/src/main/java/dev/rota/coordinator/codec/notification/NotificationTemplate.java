package dev.rota.coordinator.codec.notification;

import dev.rota.coordinator.domain.notification.Notification;

/** Renders a notification as a payload for its receiver. */
public interface NotificationTemplate {
    /** In a word, for people. */
    String label();

    /** The type of what is sent. */
    String contentType();

    /** What is sent; a few kilobytes, and what the template adds. */
    String body(Notification n);
}
