package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationStore.Result;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.port.notification.NotificationTransport.Receipt;
import dev.rota.coordinator.runtime.loop.EventLoops;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers notifications to one target, one at a time, until each is accepted or abandoned. Sends the least-tried
 * first, then the oldest, so that a rejected one cannot block the others. Followers only track the backlog. Confined to
 * the notification thread.
 */
final class NotificationSender {
    /** The queue's capacity. On overflow, the oldest notification is dropped. */
    static final int MAX_WAITING = 500;
    /** The attempts per notification. With backoff, they take at least three and a half hours. */
    static final int MAX_ATTEMPTS = 50;
    /** Older notifications are abandoned. */
    static final Duration MAX_AGE = Duration.ofHours(24);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LAST_PAUSE = Duration.ofMinutes(5);
    private static final Comparator<Pending> LEAST_TRIED = Comparator.comparingInt(p -> p.attempts);
    private static final Logger LOG = LoggerFactory.getLogger(NotificationSender.class);

    private NotificationTarget target;
    private final NotificationTransport messenger;
    private final ScheduledExecutorService loop;
    private final Clock clock;
    private final Consumer<Delivery> log;
    private final Runnable changed;
    private final NavigableMap<NotificationId, Pending> waiting = new TreeMap<>();

    private boolean leads;
    /** An attempt is in progress. */
    private boolean busy;
    /** Whether retries are backing off after a failure. First attempts are not delayed. */
    private boolean resting;

    private Future<?> rest = CompletableFuture.completedFuture(null);
    /** Whether the target has requested a delay, which applies to all notifications. */
    private boolean unwanted;

    /** The number of consecutive failures. */
    private int failures;
    /** The number of notifications abandoned since the last successful delivery. */
    private int lost;

    private Optional<Instant> failingSince = Optional.empty();
    private Optional<Instant> tookLast = Optional.empty();
    private String said = "";

    private static final class Pending {
        private final Notification notice;
        private int attempts;

        Pending(Notification notice) {
            this.notice = notice;
        }
    }

    /** {@code log} receives every attempt. {@code changed} runs when the queue or the target's health changes. */
    NotificationSender(
            NotificationTarget target,
            NotificationTransport messenger,
            ScheduledExecutorService loop,
            Clock clock,
            Consumer<Delivery> log,
            Runnable changed) {
        this.target = target;
        this.messenger = messenger;
        this.loop = loop;
        this.clock = clock;
        this.log = log;
        this.changed = changed;
    }

    NotificationTarget target() {
        return target;
    }

    /** Continues with changed settings of the same target, which may have cured a failure. */
    void reconfigure(NotificationTarget changed) {
        if (!changed.equals(target)) {
            target = changed;
            waiting.values().removeIf(p -> !changed.wants(p.notice));
            resting = false;
            next();
        }
    }

    /** Stops the sender of a target that is no longer configured. */
    void retire() {
        leads = false;
        waiting.clear();
    }

    List<Notification> waiting() {
        return waiting.values().stream().map(p -> p.notice).toList();
    }

    TargetHealth health() {
        return new TargetHealth(target, waiting.size(), lost, failingSince, said, tookLast);
    }

    /** Queues a notification if the target subscribes to it. */
    void offer(Notification n) {
        if (target.wants(n)) {
            waiting.put(n.id(), new Pending(n));
            if (waiting.size() > MAX_WAITING) {
                Pending oldest = waiting.firstEntry().getValue();
                giveUp(oldest, "more than " + MAX_WAITING + " notifications are queued");
            }
            changed.run();
            next();
        }
    }

    /** Replaces the queued notifications up to and including {@code upTo} with {@code left}. */
    void replace(NotificationId upTo, Collection<Notification> left) {
        waiting.headMap(upTo, true).clear();
        left.forEach(n -> waiting.put(n.id(), new Pending(n)));
        changed.run();
    }

    /** Sets whether this coordinator is the leader. */
    void leads(boolean now) {
        leads = now;
        next();
    }

    private void next() {
        if (!leads || busy || unwanted) {
            return;
        }
        Instant oldest = clock.now().minus(MAX_AGE);
        List<Pending> old = waiting.values().stream()
                .filter(p -> p.notice.at().isBefore(oldest))
                .toList();
        if (!old.isEmpty()) {
            old.forEach(p -> giveUp(p, "it is more than " + MAX_AGE.toHours() + " hours old"));
            changed.run();
        }
        waiting.values().stream()
                .min(LEAST_TRIED)
                .filter(p -> p.attempts == 0 || !resting)
                .ifPresent(this::attempt);
    }

    private void attempt(Pending p) {
        busy = true;
        p.attempts++;
        messenger.send(target, p.notice, receipt -> EventLoops.execute(loop, () -> answered(p, receipt)));
    }

    private void answered(Pending p, Receipt r) {
        busy = false;
        said = r.said();
        if (r.taken()) {
            took(p);
        } else {
            refused(p, r);
        }
        changed.run();
        next();
    }

    private void took(Pending p) {
        waiting.remove(p.notice.id());
        failures = 0;
        lost = 0;
        failingSince = Optional.empty();
        tookLast = Optional.of(clock.now());
        resting = false;
        rest.cancel(false);
        record(p, Result.DELIVERED, said);
    }

    private void refused(Pending p, Receipt r) {
        failures++;
        if (failingSince.isEmpty()) {
            failingSince = Optional.of(clock.now());
            LOG.warn("cannot deliver notifications to {}: {}", target.name(), said);
        }
        if (r.again() && p.attempts < MAX_ATTEMPTS && waiting.containsKey(p.notice.id())) {
            record(p, Result.RETRYING, said);
        } else {
            giveUp(p, said);
        }
        rest();
        if (!r.pause().isZero()) {
            unwanted = true;
            var unused = after(r.pause(), () -> unwanted = false);
        }
    }

    /** Backs off exponentially with the number of consecutive failures. */
    private void rest() {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(failures - 1, 20));
        rest.cancel(false);
        resting = true;
        rest = after(doubled.compareTo(LAST_PAUSE) > 0 ? LAST_PAUSE : doubled, () -> resting = false);
    }

    private Future<?> after(Duration pause, Runnable then) {
        Runnable task = () -> {
            then.run();
            next();
        };
        return loop.schedule(EventLoops.guarded(loop, task), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void giveUp(Pending p, String why) {
        if (waiting.remove(p.notice.id()) != null && leads) {
            lost++;
            LOG.warn(
                    "target {}: dropped notification {} ({}): {}",
                    target.name(),
                    p.notice.id(),
                    p.notice.kind().label(),
                    why);
            record(p, Result.FAILED, why);
        }
    }

    private void record(Pending p, Result result, String why) {
        log.accept(new Delivery(target.name(), p.notice, result, p.attempts, clock.now(), why));
    }
}
