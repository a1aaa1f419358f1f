package dev.rota.coordinator.runtime;

import dev.rota.contract.RefusalCode;
import dev.rota.coordinator.domain.Notice;
import dev.rota.coordinator.domain.NoticeBacklog;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Messenger;
import dev.rota.coordinator.port.NoticeStore;
import dev.rota.coordinator.port.NoticeStore.Delivery;
import dev.rota.coordinator.port.NoticeTarget;
import dev.rota.coordinator.rollout.CoordinatorState;
import dev.rota.coordinator.rollout.Entry;
import dev.rota.coordinator.rollout.Notices;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells people and programs outside what was committed, and nothing else. Every coordinator finds out what there is to tell; the leader
 * tells it. Nothing here ever holds up the engine. May be used by any thread.
 */
public final class Notifications implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifications.class);

    /** Empty: nobody is to be told. */
    private volatile Optional<Couriers> couriers = Optional.empty();

    private final Clock clock;

    Notifications(Clock clock) {
        this.clock = clock;
    }

    /** Has these told from now on. To be called before the coordinator starts. */
    public void deliver(List<NoticeTarget> targets, Messenger messenger, NoticeStore store) {
        if (!targets.isEmpty()) {
            deliver(targets, messenger, store, Loops.named("rota-notifications"));
        }
    }

    void deliver(List<NoticeTarget> targets, Messenger messenger, NoticeStore store, ScheduledExecutorService loop) {
        couriers = Optional.of(new Couriers(targets, messenger, store, clock, loop));
    }

    /** Hears of an entry, as {@link Changes} says. */
    void applied(long index, Entry entry, CoordinatorState before, CoordinatorState after) {
        if (couriers.isEmpty()) {
            return;
        }
        try {
            List<Notice> notices = Notices.of(index, entry, before, after);
            if (!notices.isEmpty()) {
                couriers.get().tell(notices);
            }
        } catch (RuntimeException e) {
            LOG.error("nobody is told of entry {}", index, e);
        }
    }

    /** The journal has handed over what there was before this start. */
    void replayed() {
        couriers.ifPresent(Couriers::replayed);
    }

    /** From now on this coordinator leads, or does not. */
    void leads(boolean now) {
        couriers.ifPresent(c -> c.leads(now));
    }

    /** What is still to be told, as far as this coordinator knows; empty when nobody is to be told anything. */
    Optional<NoticeBacklog> backlog() {
        return couriers.map(Couriers::backlog);
    }

    /** The leader has said what is still to be told. */
    public void shared(NoticeBacklog backlog) {
        couriers.ifPresent(c -> c.shared(backlog));
    }

    /** Sends one test notification now. Completes with its result, soon after the target's timeout at the latest. */
    public CompletableFuture<Delivery> test(String name, String by) throws Refusal {
        NoticeTarget target = target(name).target();
        CompletableFuture<Delivery> result = new CompletableFuture<>();
        couriers.orElseThrow()
                .send(target, Notice.test(by + " tries whether notifications arrive", clock.now()), result);
        return result;
    }

    /** How the one fares who has that name in the configuration. */
    public TargetHealth target(String name) throws Refusal {
        List<String> names = targets().stream().map(t -> t.target().name()).toList();
        return targets().stream()
                .filter(t -> t.target().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.NOT_FOUND,
                        RefusalCode.NO_TARGET,
                        "the leader's configuration has no notifications to '" + name + "'"
                                + (names.isEmpty() ? " nor to anybody else" : "; it has " + String.join(", ", names))));
    }

    /** How those fare who are told, in the order of the configuration. */
    public List<TargetHealth> targets() {
        return couriers.map(Couriers::health).orElse(List.of());
    }

    /** What became of the newest notices this coordinator has told, the newest last. */
    public List<Delivery> deliveries() {
        return couriers.map(Couriers::deliveries).orElse(List.of());
    }

    @Override
    public void close() {
        couriers.ifPresent(Couriers::close);
    }
}
