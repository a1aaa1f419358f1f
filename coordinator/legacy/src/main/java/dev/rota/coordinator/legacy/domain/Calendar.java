package dev.rota.coordinator.legacy.domain;

import dev.rota.wire.journal.v1.StandstillRecord;
import dev.rota.wire.journal.v1.WindowRecord;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public record Calendar(
        SortedMap<String, WindowRecord> windows,
        SortedMap<String, Freeze> freezes,
        Optional<StandstillRecord> standstill) {
    public static final int MAX_WINDOWS = 200;
    public static final int MAX_FREEZES = 500;

    public Calendar {
        windows = Collections.unmodifiableSortedMap(new TreeMap<>(windows));
        freezes = Collections.unmodifiableSortedMap(new TreeMap<>(freezes));
    }

    public static Calendar empty() {
        return new Calendar(new TreeMap<>(), new TreeMap<>(), Optional.empty());
    }

    public Calendar withWindows(SortedMap<String, WindowRecord> all) {
        return new Calendar(all, freezes, standstill);
    }

    public Calendar withFreezes(SortedMap<String, Freeze> all) {
        return new Calendar(windows, all, standstill);
    }

    public Calendar with(Optional<StandstillRecord> other) {
        return new Calendar(windows, freezes, other);
    }
}
