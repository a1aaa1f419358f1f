package dev.rota.coordinator.rollout.state;

import com.google.common.collect.Comparators;
import dev.rota.coordinator.domain.monitoring.ProbeSpan;
import java.time.Duration;

/**
 * Availability measured by the external probe. An outage lasts from a failed probe to the next successful one, so each
 * end is accurate to one probe interval.
 *
 * @param probes the number of probes sent
 * @param failed the number of failed probes
 * @param down the total duration of all outages
 * @param longest the longest outage
 * @param current the duration of the ongoing outage; zero if there is none
 * @param outages the number of outages
 * @param unwatched time without probes; counts as downtime only if an outage was in progress at its start
 * @param holes the number of periods without probes
 */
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

    /**
     * Adds a span of probes.
     *
     * @param wasDown whether the previous probe failed
     * @param gap the time since the previous probe
     * @param hole the longest gap that still counts as monitored
     */
    Availability and(boolean wasDown, Duration gap, Duration hole, ProbeSpan span) {
        Availability until = passed(wasDown, gap, hole);
        boolean begins = !span.ok() && !wasDown;
        Duration inside = span.ok() ? Duration.ZERO : Duration.between(span.first(), span.last());
        Duration now = span.ok() ? Duration.ZERO : (wasDown ? until.current : Duration.ZERO).plus(inside);
        return new Availability(
                probes + span.count(),
                span.ok() ? failed : failed + span.count(),
                until.down.plus(inside),
                Comparators.max(until.longest, now),
                now,
                begins ? until.outages + 1 : until.outages,
                until.unwatched,
                until.holes);
    }

    /** Adds the time that has passed since the last probe. */
    Availability passed(boolean wasDown, Duration gap, Duration hole) {
        boolean missed = gap.compareTo(hole) > 0;
        Duration now = wasDown ? current.plus(gap) : current;
        return new Availability(
                probes,
                failed,
                wasDown ? down.plus(gap) : down,
                Comparators.max(longest, now),
                now,
                wasDown && outages == 0 ? 1 : outages,
                missed ? unwatched.plus(gap) : unwatched,
                missed ? holes + 1 : holes);
    }
}
