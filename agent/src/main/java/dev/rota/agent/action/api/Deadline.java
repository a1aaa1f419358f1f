package dev.rota.agent.action.api;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** A deadline on the clock of a step or observation, which counts elapsed time. */
public record Deadline(Instant at, Clock clock) {
    public static Deadline in(Duration duration, Clock clock) {
        return new Deadline(clock.instant().plus(duration), clock);
    }

    /** The remaining time; zero once the deadline has passed. */
    public Duration remaining() {
        Duration left = Duration.between(clock.instant(), at);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** The remaining time, capped at {@code atMost}. */
    public Duration remaining(Duration atMost) {
        Duration left = remaining();
        return left.compareTo(atMost) < 0 ? left : atMost;
    }

    public boolean passed() {
        return remaining().isZero();
    }

    /** The earlier of this and another point in time. */
    public Deadline orEarlier(Instant other) {
        return other.isBefore(at) ? new Deadline(other, clock) : this;
    }

    /** Sleeps, but not beyond the deadline. */
    public void pause(Duration duration) throws InterruptedException {
        Thread.sleep(Math.max(1, remaining(duration).toMillis()));
    }
}
