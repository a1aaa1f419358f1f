package dev.rota.coordinator.domain.monitoring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The smoke tests that keep failing in a cluster.
 *
 * @param notified how many notifications they have ever caused, which gives the next one the same id on every leader
 * @param open oldest first
 */
public record SmokeAlarms(int notified, List<SmokeAlarm> open) {
    public static final SmokeAlarms NONE = new SmokeAlarms(0, List.of());

    /** Failures that begin within this time of each other, after the same change or none, are one incident. */
    private static final Duration INCIDENT = Duration.ofHours(1);

    private static final int MAX_OPEN = 250;

    public SmokeAlarms {
        open = List.copyOf(open);
    }

    public Stream<SmokeAlarm> of(String node) {
        return open.stream().filter(alarm -> alarm.nodes().contains(node));
    }

    /** Whether further failures are left out, to bound the journal's records. */
    public boolean full() {
        return open.size() >= MAX_OPEN;
    }

    /** Whether a failure begins a new incident, which needs a notification. */
    public boolean isNews(SmokeAlarm failure) {
        return !full() && open.stream().noneMatch(alarm -> sameIncident(alarm, failure));
    }

    private static boolean sameIncident(SmokeAlarm alarm, SmokeAlarm failure) {
        return alarm.change().equals(failure.change())
                && failure.since().isBefore(alarm.since().plus(INCIDENT));
    }

    /** Adds a failure, or its nodes if the incident has that test already. */
    public SmokeAlarms with(SmokeAlarm failure) {
        List<SmokeAlarm> all = new ArrayList<>(open);
        for (int i = 0; i < all.size(); i++) {
            SmokeAlarm alarm = all.get(i);
            if (alarm.test().equals(failure.test()) && sameIncident(alarm, failure)) {
                SortedSet<String> nodes = new TreeSet<>(alarm.nodes());
                nodes.addAll(failure.nodes());
                all.set(i, alarm.on(nodes));
                return new SmokeAlarms(notified, all);
            }
        }
        if (!full()) {
            all.add(failure);
        }
        return new SmokeAlarms(notified, all);
    }

    /** Removes the failures for whose node and alarm {@code gone} holds. */
    public SmokeAlarms without(BiPredicate<String, SmokeAlarm> gone) {
        List<SmokeAlarm> left = new ArrayList<>();
        for (SmokeAlarm alarm : open) {
            SortedSet<String> nodes = new TreeSet<>(alarm.nodes());
            nodes.removeIf(node -> gone.test(node, alarm));
            if (!nodes.isEmpty()) {
                left.add(alarm.on(nodes));
            }
        }
        return new SmokeAlarms(notified, left);
    }

    public SmokeAlarms afterNotification() {
        return new SmokeAlarms(notified + 1, open);
    }
}
