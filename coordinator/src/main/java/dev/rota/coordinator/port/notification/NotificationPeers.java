package dev.rota.coordinator.port.notification;

import dev.rota.coordinator.domain.notification.NotificationBacklog;
import java.util.concurrent.CompletableFuture;

/** Shares the notification backlog with other coordinators so that the next leader can continue delivery. */
public interface NotificationPeers {
    /**
     * Sends the backlog to a coordinator.
     *
     * @return completes once it has the backlog, or fails with an {@link java.io.IOException}; always in bounded time
     */
    CompletableFuture<Void> share(String coordinator, NotificationBacklog backlog);
}
