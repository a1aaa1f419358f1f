package dev.rota.coordinator.service.stream;

/**
 * The receiver of a streamed response; called by one thread at a time.
 *
 * @param <T> a message
 */
public interface Subscriber<T> {
    void send(T message);

    /** Whether it can take a message without buffering. After false, delivery waits for {@link Subscription#resume}. */
    default boolean ready() {
        return true;
    }
}
