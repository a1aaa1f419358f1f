package dev.rota.agent.link;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Detects a hung coordinator, whose connection stays open, from unanswered messages. The timeout grows with each
 * attempt so that reconnecting agents do not further overload a slow coordinator. Confined to the link thread.
 */
public final class SilenceTimeout {
    /** The interval between timeout checks. */
    static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** The initial timeout for a welcome or a heartbeat reply. It doubles at most twice. */
    static final Duration FIRST = Duration.ofSeconds(4);

    private static final int MOST_DOUBLED = 2;
    private static final Duration PROMPT = Duration.ofSeconds(1);
    private static final Duration LONGEST_SPREAD = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private long askedNanos;
    private boolean waiting;
    private int late;
    private Duration spread = Duration.ZERO;

    /** Creates a timeout that reads the time from {@code nanos}. */
    public SilenceTimeout(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The current timeout for a reply. */
    Duration limit() {
        return FIRST.multipliedBy(1L << Math.min(late, MOST_DOUBLED));
    }

    /**
     * The current timeout for a welcome. It includes the spread, because the last agent waits that long when all reconnect at once. An
     * agent that gave up earlier would lose its place in the queue.
     */
    public Duration welcomeLimit() {
        return limit().plus(spread);
    }

    /** Sets the period over which agents reconnect after all were disconnected at once. */
    public void spread(Duration window) {
        spread = window.compareTo(LONGEST_SPREAD) < 0 ? window : LONGEST_SPREAD;
    }

    /** Called when a connection starts. */
    void begin() {
        waiting = false;
    }

    /** Called when a heartbeat is sent. */
    void asked() {
        if (!waiting) {
            waiting = true;
            askedNanos = nanos.getAsLong();
        }
    }

    /** Called for every message from the coordinator. Any message counts as a heartbeat reply. */
    void heard() {
        if (waiting && nanos.getAsLong() - askedNanos < PROMPT.toNanos()) {
            late = 0;
        }
        waiting = false;
    }

    /** Called when a connection has timed out. The next one gets a longer timeout. */
    public void gaveUp() {
        late++;
    }

    /** The reason to drop the connection, if it has timed out. */
    Optional<String> lost() {
        Duration limit = limit();
        return waiting && nanos.getAsLong() - askedNanos > limit.toNanos()
                ? Optional.of("a heartbeat was not answered within " + limit.toSeconds() + "s")
                : Optional.empty();
    }
}
