package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.port.notification.NotificationPeers;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares the leader's notification backlog with followers to limit duplicates after a failover. One thread calls
 * {@link #replicate} periodically.
 */
public final class BacklogReplicator {
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(BacklogReplicator.class);

    /** The backlog that each coordinator is known to have. */
    private final Map<String, NotificationBacklog> known = new ConcurrentHashMap<>();

    private final Map<String, Instant> notBefore = new ConcurrentHashMap<>();

    private final Notifier notifications;
    private final CoordinatorMembers members;
    private final Clock clock;
    private final NotificationPeers peers;

    public BacklogReplicator(Notifier notifications, CoordinatorMembers members, Clock clock, NotificationPeers peers) {
        this.notifications = notifications;
        this.members = members;
        this.clock = clock;
        this.peers = peers;
    }

    /** Sends the backlog to the coordinators that lack it, without waiting for their responses. */
    public void replicate() {
        Optional<NotificationBacklog> backlog = notifications.backlog();

        if (backlog.isEmpty() || !members.leads()) {
            known.clear();
            return;
        }
        Instant now = clock.now();
        for (Member other : members.all()) {
            String name = other.name();
            if (!other.connected()) {
                known.remove(name);
            } else if (!name.equals(members.own())
                    && !backlog.get().equals(known.get(name))
                    && !notBefore.getOrDefault(name, Instant.MIN).isAfter(now)) {
                share(name, backlog.get(), now);
            }
        }
    }

    private void share(String name, NotificationBacklog backlog, Instant now) {
        notBefore.put(name, now.plus(PAUSE_AFTER_FAILURE));
        var unused = peers.share(name, backlog).whenComplete((done, failure) -> {
            if (failure == null) {
                known.put(name, backlog);
                notBefore.remove(name);
            } else {
                LOG.debug("cannot send the notification backlog to coordinator {}: {}", name, Futures.reason(failure));
            }
        });
    }
}
