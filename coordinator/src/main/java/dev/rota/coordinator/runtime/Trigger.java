package dev.rota.coordinator.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A callback that can be handed out before its receiver exists. Thread-safe. */
final class Trigger implements Runnable {
    private final List<Runnable> receivers = new CopyOnWriteArrayList<>();

    void subscribe(Runnable receiver) {
        receivers.add(receiver);
    }

    @Override
    public void run() {
        receivers.forEach(Runnable::run);
    }
}
