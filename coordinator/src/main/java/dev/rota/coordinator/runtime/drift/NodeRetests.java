package dev.rota.coordinator.runtime.drift;

import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.history.ClusterActivity.Change;
import dev.rota.coordinator.runtime.drift.RetestVerdict.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides when a node repeats its smoke tests, and which of its failures persist. A new leader starts afresh. */
final class NodeRetests {
    /** The interval in the hour after a change. */
    static final Duration WATCHING = Duration.ofMinutes(1);

    /** The interval between the runs that confirm a failure. */
    static final Duration CONFIRMING = Duration.ofSeconds(30);

    static final int FAILURES = 3;

    /** A loaded host is more often slow than broken. */
    static final int TIME_OUTS = 5;

    /** Products lock an account after about five refusals in 15 minutes. With these waits, the fifth comes later. */
    private static final Duration FIRST_BACK_OFF = Duration.ofMinutes(5);

    static final Duration BACK_OFF = Duration.ofMinutes(20);

    /** The failures that are not confirmed yet, by the test's title. */
    private Map<String, Streak> streaks = Map.of();

    /** By {@code Clock.passed}, like {@link #firstDue}. */
    private Optional<Duration> tested = Optional.empty();

    private final Duration firstDue;
    private Instant testedAt = Instant.EPOCH;
    private Optional<Instant> testedChange = Optional.empty();
    private boolean running;

    private record Streak(Instant since, int runs, int failures) {
        Streak and(boolean timedOut) {
            return new Streak(since, runs + 1, timedOut ? failures : failures + 1);
        }

        boolean persists() {
            return failures >= FAILURES || runs >= TIME_OUTS;
        }
    }

    /** {@code firstDue} is the time of the first run, unless a change or an alarm calls for an earlier one. */
    NodeRetests(Duration firstDue) {
        this.firstDue = firstDue;
    }

    /**
     * Whether the tests should run now.
     *
     * @param change the cluster's change, if it is recent
     * @param alarms those of this node
     * @param usual the interval without a change or a failure
     */
    boolean due(Duration passed, Instant now, Optional<Change> change, List<SmokeAlarm> alarms, Duration usual) {
        if (running) {
            return false;
        }
        if (change.isPresent() && !testedChange.equals(change.map(Change::at))) {
            // The last gate has just run them, and the next step of a script may be planned now.
            return Duration.between(change.get().at(), now).abs().compareTo(CONFIRMING) >= 0;
        }
        if (tested.isEmpty()) {
            return passed.compareTo(firstDue) >= 0;
        }
        return passed.minus(tested.get()).compareTo(interval(change, alarms, usual)) >= 0;
    }

    private Duration interval(Optional<Change> change, List<SmokeAlarm> alarms, Duration usual) {
        if (!streaks.isEmpty()) {
            return CONFIRMING;
        }
        if (alarms.isEmpty()) {
            return change.isPresent() ? WATCHING : usual;
        }
        if (change.isPresent() && allPrecede(alarms, change.get())) {
            // An old failure must not hide what the change breaks: the intervals double from one minute.
            return min(
                    WATCHING.plus(Duration.between(change.get().at(), testedAt).abs()), BACK_OFF);
        }
        boolean justRaised = alarms.stream()
                .anyMatch(alarm -> testedAt.isBefore(alarm.since().plus(FIRST_BACK_OFF)));
        return justRaised ? FIRST_BACK_OFF : BACK_OFF;
    }

    private static boolean allPrecede(List<SmokeAlarm> alarms, Change change) {
        return alarms.stream()
                .noneMatch(alarm -> alarm.change().equals(change.rollout().id()));
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    void started(Optional<Change> change) {
        running = true;
        testedChange = change.map(Change::at);
    }

    /** Ends a run, and returns the failures that persist, with their beginnings. From now on, their alarms stand for them. */
    Map<Failure, Instant> finished(Duration passed, Instant now, List<Failure> failures) {
        running = false;
        tested = Optional.of(passed);
        testedAt = now;
        Map<Failure, Instant> persisting = new LinkedHashMap<>();
        Map<String, Streak> continued = new HashMap<>();
        failures.stream()
                .collect(Collectors.groupingBy(Failure::title, TreeMap::new, Collectors.toList()))
                .forEach((title, same) -> {
                    boolean timedOut = same.stream().allMatch(failure -> SmokeReport.timedOut(failure.test()));
                    Streak streak =
                            streaks.getOrDefault(title, new Streak(now, 0, 0)).and(timedOut);
                    if (streak.persists()) {
                        same.forEach(failure -> persisting.put(failure, streak.since()));
                    } else {
                        continued.put(title, streak);
                    }
                });
        streaks = continued;
        return persisting;
    }

    /** Forgets the failures that are not confirmed yet. */
    void interrupted() {
        streaks = Map.of();
    }
}
