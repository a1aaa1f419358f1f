package dev.rota.cli.client;

import dev.rota.cli.client.Subscription.Completed;
import dev.rota.cli.client.Subscription.Message;
import dev.rota.cli.client.Subscription.Received;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows a rollout or script run across coordinator failures. Resubscribes with backoff for up to
 * {@link #LONGEST_OUTAGE} and uses revisions to recognize new messages.
 *
 * @param <T> what is followed
 */
public final class ReconnectingFeed<T> implements AutoCloseable {
    /** The feed gives up after this long without a coordinator. It is longer than a restart or an election. */
    public static final Duration LONGEST_OUTAGE = Duration.ofMinutes(2);

    private static final Duration FIRST_DELAY = Duration.ofMillis(250);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(5);

    private final Supplier<Subscription<T>> subscribe;
    private final Pacer pacer;
    private @Nullable Subscription<T> subscription;
    private @Nullable T pending;
    private @Nullable Duration lostAt;
    private CommandFailure lastFailure = ended();
    private Duration delay = FIRST_DELAY;
    private Duration nextTry = Duration.ZERO;

    /**
     * An event of the feed.
     *
     * @param <T> what is followed
     */
    public sealed interface Event<T> {}

    /** The current state, possibly unchanged. */
    public record Seen<T>(T now) implements Event<T> {}

    /** The connection was lost and the feed is retrying. Reported once per outage. */
    public record Lost<T>(CommandFailure failure) implements Event<T> {}

    /** The connection was restored. */
    public record Regained<T>() implements Event<T> {}

    /** No event arrived before the timeout. */
    public record Quiet<T>() implements Event<T> {}

    /** Creates a feed. {@code subscribe} must use the full id, so that it finds the same subject after an outage. */
    public ReconnectingFeed(Supplier<Subscription<T>> subscribe, Pacer pacer) {
        this.subscribe = subscribe;
        this.pacer = pacer;
    }

    /**
     * Waits up to {@code atMost} for the next event.
     *
     * @throws CommandFailure if the coordinator refuses, or none has answered for {@link #LONGEST_OUTAGE}
     */
    public Event<T> next(Duration atMost) throws InterruptedException {
        if (pending != null) {
            T now = pending;
            pending = null;
            return new Seen<>(now);
        }
        if (subscription == null && !waited(atMost)) {
            return new Quiet<>();
        }
        try {
            Subscription<T> current = subscription == null ? subscribe.get() : subscription;
            subscription = current;
            return told(current.next(atMost));
        } catch (CommandFailure failure) {
            return lost(failure);
        }
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
    }

    /** Waits for the next reconnect attempt. Returns false if it is not due within {@code atMost}. */
    private boolean waited(Duration atMost) throws InterruptedException {
        Duration left = nextTry.minus(pacer.uptime());
        if (lostAt == null || left.isNegative() || left.isZero()) {
            return true;
        }
        boolean now = left.compareTo(atMost) <= 0;
        pacer.sleep(now ? left : atMost);
        return now;
    }

    private Event<T> told(Received<T> received) {
        if (received instanceof Message<T> message) {
            return seen(message.value());
        }
        if (received instanceof Completed<T>) {
            return lost(ended());
        }
        if (lostAt != null && pacer.uptime().minus(lostAt).compareTo(LONGEST_OUTAGE) > 0) {
            throw lastFailure;
        }
        return new Quiet<>();
    }

    private static CommandFailure ended() {
        return CommandFailure.passing(ExitCode.NO_COORDINATOR, "the coordinator ended the stream", "", null);
    }

    private Event<T> seen(T now) {
        if (lostAt == null) {
            return new Seen<>(now);
        }
        lostAt = null;
        delay = FIRST_DELAY;
        pending = now;
        return new Regained<>();
    }

    private Event<T> lost(CommandFailure failure) {
        close();
        if (!failure.passing()) {
            throw failure;
        }
        Duration now = pacer.uptime();
        boolean first = lostAt == null;
        Duration since = lostAt == null ? now : lostAt;
        if (now.plus(delay).minus(since).compareTo(LONGEST_OUTAGE) > 0) {
            throw failure;
        }
        lastFailure = failure;
        lostAt = since;
        nextTry = now.plus(delay);
        Duration doubled = delay.multipliedBy(2);
        delay = doubled.compareTo(LONGEST_DELAY) < 0 ? doubled : LONGEST_DELAY;
        return first ? new Lost<>(failure) : new Quiet<>();
    }
}
