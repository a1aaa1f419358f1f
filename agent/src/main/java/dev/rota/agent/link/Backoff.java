package dev.rota.agent.link;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes jittered reconnect delays. They double from 50 ms to 1 s so that rollouts resume quickly after an election,
 * and grow to 5 s from the 15th attempt, or to the coordinator's requested spread if longer. An overloaded coordinator
 * gets up to a minute. After an outage, the connection rate is about the number of agents divided by the spread.
 */
public final class Backoff {
    private static final Duration FIRST = Duration.ofMillis(50);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LAST = Duration.ofSeconds(5);
    /** About ten seconds of attempts. An election takes less, so a longer outage has another cause. */
    private static final int SOON_TRIES = 14;

    private static final Duration LONGEST = Duration.ofMinutes(1);
    private static final int MAX_DOUBLINGS = 10;

    private final RandomGenerator random;
    private Duration spread = Duration.ZERO;
    private int failures;
    private int overloads;

    public Backoff(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Sets the reconnect spread from the coordinator's welcome.
     *
     * @param window the period over which agents reconnect after all were disconnected at once
     */
    public void spread(Duration window) {
        spread = window.compareTo(LONGEST) < 0 ? window : LONGEST;
    }

    /**
     * The delay before the next attempt. It is a random half to all of the current step, counted from the start of a failed attempt. After
     * a stable connection with a spread, it is any part of the step.
     *
     * @param took the duration of the last connection or attempt
     */
    public Duration next(Duration took) {
        long own = step();
        long step = Math.max(own, spread.toMillis());
        long wanted = Math.min(LONGEST.toMillis(), step << Math.min(overloads, MAX_DOUBLINGS));
        boolean first = failures == 0;
        long least = first && !spread.isZero() ? 0 : wanted / 2;
        failures++;
        long wait = least + random.nextLong(wanted - least + 1);
        return Duration.ofMillis(first ? wait : Math.max(own / 2, wait - took.toMillis()));
    }

    /** The delay before following a redirect: a random part of the spread after a stable connection, otherwise zero. */
    Duration turn() {
        return failures == 0 ? Duration.ofMillis(random.nextLong(spread.toMillis() + 1)) : Duration.ZERO;
    }

    private long step() {
        Duration most = failures < SOON_TRIES ? SOON : LAST;
        return Math.min(most.toMillis(), FIRST.toMillis() << Math.min(failures, MAX_DOUBLINGS));
    }

    /** Records that the coordinator accepted a connection but did not respond in time. Longer delays reduce its load. */
    public void overloaded() {
        overloads++;
    }

    /** Resets the delays after a stable connection. */
    public void reset() {
        failures = 0;
        overloads = 0;
    }
}
