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
 * @param globalPause while everything is stopped
 */
public record Calendar(
        SortedMap<String, Window> windows, SortedMap<String, Freeze> freezes, Optional<GlobalPause> globalPause) {
    /** Windows there may be. */
    public static final int MAX_WINDOWS = 200;
    /** Freezes there may be, those that are over not counted. */
    public static final int MAX_FREEZES = 500;

    /** Copies the maps. */
    public Calendar {
        windows = Collections.unmodifiableSortedMap(new TreeMap<>(windows));
        freezes = Collections.unmodifiableSortedMap(new TreeMap<>(freezes));
    }

    /** Nothing is said about any time. */
    public static Calendar empty() {
        return new Calendar(new TreeMap<>(), new TreeMap<>(), Optional.empty());
    }

    /** The same with other windows. */
    public Calendar withWindows(SortedMap<String, Window> all) {
        return new Calendar(all, freezes, globalPause);
    }

    /** The same with other freezes. */
    public Calendar withFreezes(SortedMap<String, Freeze> all) {
        return new Calendar(windows, all, globalPause);
    }

    /** The same while everything is stopped, or not. */
    public Calendar with(Optional<GlobalPause> other) {
        return new Calendar(windows, freezes, other);
    }
}
