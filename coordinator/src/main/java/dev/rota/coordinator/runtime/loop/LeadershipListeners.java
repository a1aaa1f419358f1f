package dev.rota.coordinator.runtime.loop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Notifies listeners when leadership is lost. Thread-safe. */
public final class LeadershipListeners {
    private final Map<Long, Runnable> listeners = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();

    public LeadershipListeners() {}

    /** Calls {@code lost} whenever this coordinator loses or lacks leadership, until the returned handle is closed. It must not block. */
    public AutoCloseable onLoss(Runnable lost) {
        long id = last.incrementAndGet();
        listeners.put(id, lost);
        return () -> listeners.remove(id);
    }

    public void changed(boolean leads) {
        if (!leads) {
            listeners.values().forEach(Runnable::run);
        }
    }
}
