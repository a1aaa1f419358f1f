package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.NoticeBacklog;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.port.NoticePeers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this coordinator leads, lets the others know what people and programs outside are still to be told. Who leads next tells again only
 * what these did not hear of. {@link #look} is called again and again by one thread.
 */
public final class NoticeSharing {
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(NoticeSharing.class);

    /** What each coordinator knows. */
    private final Map<String, NoticeBacklog> known = new ConcurrentHashMap<>();

    private final Map<String, Instant> notBefore = new ConcurrentHashMap<>();

    private final Notifications notifications;
    private final Members members;
    private final Clock clock;
    private final NoticePeers peers;

    /** Creates it. */
    public NoticeSharing(Notifications notifications, Members members, Clock clock, NoticePeers peers) {
        this.notifications = notifications;
        this.members = members;
        this.clock = clock;
        this.peers = peers;
    }

    /** Tells the others what they do not know yet; does not wait for their answers. */
    public void look() {
        Optional<NoticeBacklog> backlog = notifications.backlog();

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

    private void share(String name, NoticeBacklog backlog, Instant now) {
        notBefore.put(name, now.plus(PAUSE_AFTER_FAILURE));
        var unused = peers.share(name, backlog).whenComplete((done, failure) -> {
            if (failure == null) {
                known.put(name, backlog);
                notBefore.remove(name);
            } else {
                LOG.debug("coordinator {} does not know what is still to be told: {}", name, Futures.reason(failure));
            }
        });
    }
}
