package dev.rota.agent.action.compose.rule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The periods in which a container was starting, so that no client can have written its files. Docker remembers only the latest start, and
 * the creation stands for the first.
 *
 * @param finished the end of the latest run that has ended
 * @param observed the runs that Rota has seen serving
 */
public record StartUps(Instant created, Instant started, Instant finished, List<Run> observed) {
    /** How long a start is taken to last, unless Rota has seen its end. */
    public static final Duration ASSUMED = Duration.ofMinutes(2);

    /** A server still writes for a moment after it has begun to listen. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    /** Docker notes the time after the process has begun, and its archives have whole seconds. */
    private static final Duration EARLY = Duration.ofSeconds(2);

    public record Run(Instant started, Instant serving) {}

    /** Whether a file of this time is older than the container. */
    public boolean precedes(Instant time) {
        return time.isBefore(created.truncatedTo(ChronoUnit.SECONDS));
    }

    public boolean contains(Instant time) {
        return isInLatest(time) || isInFirst(time);
    }

    /** Whether a run that began at this time may be the container's first. */
    public static boolean isFirst(Instant created, Instant started) {
        return started.isBefore(created.plus(ASSUMED));
    }

    private boolean isInLatest(Instant time) {
        Instant early = started.minus(EARLY);
        // What the run before it saved at its end is data.
        boolean followsAtOnce = finished.isAfter(early) && finished.isBefore(started);
        Instant end = observed.stream()
                .filter(run -> run.started().equals(started))
                .map(run -> run.serving().plus(SETTLING))
                .findFirst()
                .orElse(started.plus(ASSUMED));
        return time.isAfter(followsAtOnce ? finished : early) && time.isBefore(end);
    }

    /** It includes the time before that start, in which Compose copies secrets and configs into the container. */
    private boolean isInFirst(Instant time) {
        // A run that another has followed within the assumed time has not spent all of it starting.
        Duration assumed = isFirst(created, started) ? SETTLING : ASSUMED;
        Instant end = observed.stream()
                .filter(run -> isFirst(created, run.started()))
                .map(run -> run.serving().plus(SETTLING))
                .findFirst()
                .orElse(created.plus(assumed));
        return !precedes(time) && time.isBefore(end);
    }
}
