package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.domain.notification.NotificationBacklog.Waiting;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.notification.NotificationStore;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationStore.Result;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.runtime.loop.EventLoops;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs all notification senders on a dedicated thread and persists the backlog shortly after each change. After a
 * crash, recent notifications may be sent again with the same id.
 */
final class NotificationSenders implements AutoCloseable {
    /** The delay between a change of the backlog and its persistence. */
    static final Duration KEPT_AFTER = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(NotificationSenders.class);

    private final ScheduledExecutorService loop;
    private final NotificationTransport messenger;
    private final NotificationStore store;
    private final Clock clock;
    private List<NotificationSender> all;

    private NotificationId upTo;
    private Instant latest;
    /** Whether notifications are queued. Without a stored backlog, those from the replay of the journal are skipped. */
    private boolean telling;

    private boolean leads;
    private boolean keeping;

    private volatile NotificationBacklog backlog;
    /** Set by the caller, so that a target is known before the loop has reported on it. */
    private volatile List<NotificationTarget> configured;

    private volatile List<TargetHealth> health = List.of();

    NotificationSenders(
            List<NotificationTarget> targets,
            NotificationTransport messenger,
            NotificationStore store,
            Clock clock,
            ScheduledExecutorService loop) {
        this.loop = loop;
        this.messenger = messenger;
        this.store = store;
        this.clock = clock;
        this.configured = targets;
        this.all = targets.stream()
                .map(t -> new NotificationSender(t, messenger, loop, clock, store::add, this::changed))
                .toList();
        Optional<NotificationBacklog> kept = store.load();
        this.telling = kept.isPresent();
        this.backlog = kept.orElse(NotificationBacklog.NONE);
        this.upTo = backlog.upTo();
        this.latest = backlog.latest();
        kept.ifPresent(k -> EventLoops.execute(loop, () -> replace(k)));
    }

    /** Replaces the targets. One that keeps its name keeps its queue. */
    void retarget(List<NotificationTarget> targets) {
        configured = targets;
        EventLoops.execute(loop, () -> {
            Map<String, NotificationSender> before = new TreeMap<>();
            all.forEach(sender -> before.put(sender.target().name(), sender));
            List<NotificationSender> after = new ArrayList<>();
            for (NotificationTarget target : targets) {
                NotificationSender sender = before.remove(target.name());
                if (sender == null) {
                    sender = new NotificationSender(target, messenger, loop, clock, store::add, this::changed);
                    sender.leads(leads);
                }
                sender.reconfigure(target);
                after.add(sender);
            }
            before.values().forEach(NotificationSender::retire);
            all = after;
            changed();
        });
    }

    /** Signals that all notifications from the replay of the journal have been passed to {@link #enqueue}. */
    void replayed() {
        EventLoops.execute(loop, () -> {
            telling = true;
            changed();
            keep();
        });
    }

    /** Queues notifications for the targets that subscribe to them, skipping those seen before. */
    void enqueue(List<Notification> notices) {
        EventLoops.execute(
                loop,
                () -> notices.stream().filter(this::fresh).forEach(n -> {
                    upTo = n.id();
                    latest = latest.isAfter(n.at()) ? latest : n.at();
                    if (telling) {
                        all.forEach(c -> c.offer(n));
                    }
                }));
    }

    /** A low id with a later time than any seen so far comes from a recreated journal. */
    private boolean fresh(Notification n) {
        return n.id().compareTo(upTo) > 0 || n.at().isAfter(latest);
    }

    /** Sets whether this coordinator is the leader. */
    void leads(boolean now) {
        EventLoops.execute(loop, () -> {
            leads = now;
            all.forEach(c -> c.leads(now));
        });
    }

    /** Adopts the leader's backlog on a follower. */
    void shared(NotificationBacklog by) {
        EventLoops.execute(loop, () -> {
            if (!leads) {
                replace(by);
            }
        });
    }

    private void replace(NotificationBacklog by) {
        upTo = upTo.compareTo(by.upTo()) > 0 ? upTo : by.upTo();
        latest = latest.isAfter(by.latest()) ? latest : by.latest();
        for (NotificationSender c : all) {
            String name = c.target().name();
            c.replace(
                    by.upTo(),
                    by.waiting().stream()
                            .filter(w -> w.targets().contains(name))
                            .map(Waiting::notice)
                            .toList());
        }
    }

    /** Sends a notification to one target immediately, without retries. */
    void send(NotificationTarget target, Notification n, CompletableFuture<Delivery> answer) {
        EventLoops.execute(
                loop,
                () -> messenger.send(target, n, r -> {
                    Result result = r.taken() ? Result.DELIVERED : Result.FAILED;
                    Delivery d = new Delivery(target.name(), n, result, 1, clock.now(), r.said());
                    store.add(d);
                    answer.complete(d);
                }));
    }

    /** The undelivered notifications. Thread-safe. */
    NotificationBacklog backlog() {
        return backlog;
    }

    /** The health of the targets, in configuration order. Thread-safe. */
    List<TargetHealth> health() {
        return configured.stream()
                .map(target -> health.stream()
                        .filter(h -> h.target().equals(target))
                        .findFirst()
                        .orElseGet(() -> new TargetHealth(target, 0, 0, Optional.empty(), "", Optional.empty())))
                .toList();
    }

    /** The results of the latest deliveries. Thread-safe. */
    List<Delivery> deliveries() {
        return store.deliveries();
    }

    private void changed() {
        SortedMap<NotificationId, Waiting> waiting = new TreeMap<>();
        for (NotificationSender c : all) {
            SortedSet<String> name = new TreeSet<>(List.of(c.target().name()));
            c.waiting().forEach(n -> waiting.merge(n.id(), new Waiting(n, name), Waiting::and));
        }
        backlog = new NotificationBacklog(upTo, latest, List.copyOf(waiting.values()));
        health = all.stream().map(NotificationSender::health).toList();
        if (!keeping) {
            keeping = true;
            var unused =
                    loop.schedule(EventLoops.guarded(loop, this::keep), KEPT_AFTER.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void keep() {
        keeping = false;
        store.keep(backlog);
    }

    /** Stops the senders and persists the backlog. */
    @Override
    public void close() {
        loop.shutdownNow();
        try {
            if (loop.awaitTermination(2, TimeUnit.SECONDS)) {
                keep();
            } else {
                LOG.warn("the notification backlog was not saved; some notifications may be sent twice");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
