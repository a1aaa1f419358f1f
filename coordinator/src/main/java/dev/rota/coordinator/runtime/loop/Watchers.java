package dev.rota.coordinator.runtime.loop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Notifies subscribers of rollout changes. Thread-safe. */
public final class Watchers implements AutoCloseable {
    private final Map<Long, Consumer<String>> watchers = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();

    public Watchers() {}

    /** Calls {@code watcher} with a rollout's id after every change, until the returned handle is closed. It must not block. */
    public AutoCloseable watch(Consumer<String> watcher) {
        long id = last.incrementAndGet();
        watchers.put(id, watcher);
        return () -> watchers.remove(id);
    }

    public void changed(String rolloutId) {
        watchers.values().forEach(w -> w.accept(rolloutId));
    }

    @Override
    public void close() {
        watchers.clear();
    }
}
