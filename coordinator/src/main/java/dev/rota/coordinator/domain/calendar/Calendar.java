package dev.rota.coordinator.domain.calendar;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All maintenance windows and freezes, and the global pause.
 *
 * @param windows by name
 * @param freezes by name
 * @param globalPause present while all rollouts are paused
 */
public record Calendar(
        SortedMap<String, Window> windows, SortedMap<String, Freeze> freezes, Optional<GlobalPause> globalPause) {
    public static final int MAX_WINDOWS = 200;
    /** Expired freezes do not count towards this limit. */
    public static final int MAX_FREEZES = 500;

    public Calendar {
        windows = Collections.unmodifiableSortedMap(new TreeMap<>(windows));
        freezes = Collections.unmodifiableSortedMap(new TreeMap<>(freezes));
    }

    public static Calendar empty() {
        return new Calendar(new TreeMap<>(), new TreeMap<>(), Optional.empty());
    }

    public Calendar withWindows(SortedMap<String, Window> all) {
        return new Calendar(all, freezes, globalPause);
    }

    public Calendar withFreezes(SortedMap<String, Freeze> all) {
        return new Calendar(windows, all, globalPause);
    }

    public Calendar with(Optional<GlobalPause> other) {
        return new Calendar(windows, freezes, other);
    }
}
