package dev.rota.agent.link;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Detects a hung coordinator, whose connection stays open, from unanswered messages. The timeout grows with each
 * attempt so that reconnecting agents do not further overload a slow coordinator. Confined to the link thread.
 */
public final class SilenceTimeout {
    /** How often to look. */
    static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    /** The wait for a welcome or for the answer to a heartbeat; doubled twice at most. */
    static final Duration FIRST = Duration.ofSeconds(4);

    private static final int MOST_DOUBLED = 2;
    private static final Duration PROMPT = Duration.ofSeconds(1);
    private static final Duration LONGEST_SPREAD = Duration.ofMinutes(1);

    private final LongSupplier nanos;
    private long askedNanos;
    private boolean waiting;
    private int late;
    private Duration spread = Duration.ZERO;

    /** Of a link that has waited for nothing yet; {@code nanos} is the time. */
    public SilenceTimeout(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** How long an answer may take now. */
    Duration limit() {
        return FIRST.multipliedBy(1L << Math.min(late, MOST_DOUBLED));
    }

    /**
     * How long a welcome may take now: when all agents come back at once, the last one is served so much later. Whoever gives up before has
     * waited for nothing, and goes to the end of the queue.
     */
    public Duration welcomeLimit() {
        return limit().plus(spread);
    }

    /** Over how long the coordinator wants its agents to come back when all are cut off at once. */
    public void spread(Duration window) {
        spread = window.compareTo(LONGEST_SPREAD) < 0 ? window : LONGEST_SPREAD;
    }

    /** A connection begins. */
    void begin() {
        waiting = false;
    }

    /** A heartbeat is sent. */
    void asked() {
        if (!waiting) {
            waiting = true;
            askedNanos = nanos.getAsLong();
        }
    }

    /** The coordinator has said something, which answers a heartbeat. */
    void heard() {
        if (waiting && nanos.getAsLong() - askedNanos < PROMPT.toNanos()) {
            late = 0;
        }
        waiting = false;
    }

    /** The connection is given up because no answer has come; the next one is given more time. */
    public void gaveUp() {
        late++;
    }

    /** Why the connection is to be given up, if it is. */
    Optional<String> lost() {
        Duration limit = limit();
        return waiting && nanos.getAsLong() - askedNanos > limit.toNanos()
                ? Optional.of("a heartbeat was not answered within " + limit.toSeconds() + "s")
                : Optional.empty();
    }
}
