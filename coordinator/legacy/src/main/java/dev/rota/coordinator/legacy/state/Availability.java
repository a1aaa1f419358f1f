package dev.rota.coordinator.legacy.state;

import dev.rota.coordinator.legacy.domain.ProbeSpan;
import java.time.Duration;

public record Availability(
        long probes,
        long failed,
        Duration down,
        Duration longest,
        Duration current,
        long outages,
        Duration unwatched,
        long holes) {
    public static Availability none() {
        return new Availability(0, 0, Duration.ZERO, Duration.ZERO, Duration.ZERO, 0, Duration.ZERO, 0);
    }

    Availability and(boolean wasDown, Duration gap, Duration hole, ProbeSpan span) {
        Availability until = passed(wasDown, gap, hole);
        boolean begins = !span.ok() && !wasDown;
        Duration inside = span.ok() ? Duration.ZERO : Duration.between(span.first(), span.last());
        Duration now = span.ok() ? Duration.ZERO : (wasDown ? until.current : Duration.ZERO).plus(inside);
        return new Availability(
                probes + span.count(),
                span.ok() ? failed : failed + span.count(),
                until.down.plus(inside),
                longer(until.longest, now),
                now,
                begins ? until.outages + 1 : until.outages,
                until.unwatched,
                until.holes);
    }

    Availability passed(boolean wasDown, Duration gap, Duration hole) {
        boolean missed = gap.compareTo(hole) > 0;
        Duration now = wasDown ? current.plus(gap) : current;
        return new Availability(
                probes,
                failed,
                wasDown ? down.plus(gap) : down,
                longer(longest, now),
                now,
                wasDown && outages == 0 ? 1 : outages,
                missed ? unwatched.plus(gap) : unwatched,
                missed ? holes + 1 : holes);
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }
}
