package dev.rota.coordinator.runtime.notification;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.notification.NotificationRules;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.notification.NotificationStore;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends notifications for committed changes without blocking the engine. Every coordinator derives them; only the
 * leader delivers them. Thread-safe.
 */
public final class Notifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    /** Empty if no targets were configured. */
    private volatile Optional<NotificationSenders> senders = Optional.empty();

    private volatile Predicate<Plan> needsApproval = plan -> false;

    private volatile Function<Notification, CompletableFuture<String>> adviser =
            notice -> CompletableFuture.completedFuture("");

    private final Clock clock;
    private boolean leads;

    public Notifier(Clock clock) {
        this.clock = clock;
    }

    /** Sets which new plans are announced as needing an approval. */
    public void announceApprovals(Predicate<Plan> required) {
        needsApproval = required;
    }

    /** Sets what finds a notification's remedy before each attempt to deliver it. It must answer within seconds. */
    public void adviseWith(Function<Notification, CompletableFuture<String>> remedies) {
        adviser = remedies;
    }

    /** Starts delivering to these targets. Call it before the coordinator starts. */
    public void deliver(List<NotificationTarget> targets, NotificationTransport messenger, NotificationStore store) {
        if (!targets.isEmpty()) {
            deliver(targets, messenger, store, EventLoops.named("rota-notifications"));
        }
    }

    void deliver(
            List<NotificationTarget> targets,
            NotificationTransport messenger,
            NotificationStore store,
            ScheduledExecutorService loop) {
        NotificationTransport advising = (target, notice, answer) -> {
            var unused = CompletableFuture.completedFuture(notice)
                    .thenCompose(adviser)
                    .exceptionally(unavailable -> "")
                    .thenAccept(remedy -> messenger.send(target, notice.withRemedy(remedy), answer));
        };
        senders = Optional.of(new NotificationSenders(targets, advising, store, clock, loop));
    }

    /** Replaces the targets of a running coordinator. The transport and the store are used only if there have been no targets before. */
    public synchronized void reconfigure(
            List<NotificationTarget> targets, NotificationTransport messenger, NotificationStore store) {
        if (senders.isPresent()) {
            senders.get().retarget(targets);
        } else if (!targets.isEmpty()) {
            deliver(targets, messenger, store);
            replayed();
            leads(leads);
        }
    }

    /** Derives the notifications of a committed entry, under the contract of {@code CommitListener}. */
    public void applied(long index, Entry entry, CoordinatorState before, CoordinatorState after) {
        if (senders.isEmpty()) {
            return;
        }
        try {
            List<Notification> notices = entry instanceof Entry.PlanMade made
                            && !before.plans().containsKey(made.plan().id())
                            && needsApproval.test(made.plan())
                    ? NotificationRules.approval(index, made.plan())
                    : NotificationRules.of(index, entry, before, after);
            if (!notices.isEmpty()) {
                senders.get().enqueue(notices);
            }
        } catch (RuntimeException e) {
            LOG.error("cannot create notifications for journal entry {}", index, e);
        }
    }

    /** Signals that the replay of the journal is complete. */
    public void replayed() {
        senders.ifPresent(NotificationSenders::replayed);
    }

    /** Sets whether this coordinator is the leader. */
    public synchronized void leads(boolean now) {
        leads = now;
        senders.ifPresent(c -> c.leads(now));
    }

    /** The undelivered notifications known to this coordinator; empty if no targets were configured. */
    Optional<NotificationBacklog> backlog() {
        return senders.map(NotificationSenders::backlog);
    }

    /** Adopts the backlog that the leader has sent. */
    public void shared(NotificationBacklog backlog) {
        senders.ifPresent(c -> c.shared(backlog));
    }

    /** Sends one test notification now. Completes with its result, soon after the target's timeout at the latest. */
    public CompletableFuture<Delivery> test(String name, String by) throws Refusal {
        NotificationTarget target = target(name).target();
        CompletableFuture<Delivery> result = new CompletableFuture<>();
        senders.orElseThrow().send(target, Notification.test(by + " sent a test notification", clock.now()), result);
        return result;
    }

    /** The health of the configured target with that name. */
    public TargetHealth target(String name) throws Refusal {
        List<String> names = targets().stream().map(t -> t.target().name()).toList();
        return targets().stream()
                .filter(t -> t.target().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_TARGET,
                        "the leader's configuration has no notification target '" + name + "'"
                                + (names.isEmpty()
                                        ? "; no targets are configured"
                                        : "; known targets: " + String.join(", ", names))));
    }

    /** The health of the targets, in configuration order. */
    public List<TargetHealth> targets() {
        return senders.map(NotificationSenders::health).orElse(List.of());
    }

    /** The results of this coordinator's latest deliveries, newest last. */
    public List<Delivery> deliveries() {
        return senders.map(NotificationSenders::deliveries).orElse(List.of());
    }

    @Override
    public void close() {
        senders.ifPresent(NotificationSenders::close);
    }
}
