package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.port.notification.NotificationStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps in memory, which outlives a coordinator. */
public final class MemoryNotices implements NotificationStore {
    private Optional<NotificationBacklog> backlog = Optional.empty();
    private final List<Delivery> attempts = new ArrayList<>();

    @Override
    public Optional<NotificationBacklog> load() {
        return backlog;
    }

    @Override
    public void keep(NotificationBacklog now) {
        backlog = Optional.of(now);
    }

    @Override
    public void add(Delivery delivery) {
        attempts.add(delivery);
    }

    @Override
    public List<Delivery> deliveries() {
        return List.copyOf(attempts);
    }

    /** Every attempt as {@code target id result attempt}. */
    public List<String> log() {
        return attempts.stream()
                .map(d -> d.target() + " " + d.notice().id() + " " + d.result().label() + " " + d.attempt())
                .toList();
    }
}
