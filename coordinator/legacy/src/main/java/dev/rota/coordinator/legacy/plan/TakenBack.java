package dev.rota.coordinator.legacy.plan;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code domain.TakenBack} as of journal format 6. */
public record TakenBack(String rollout, String hopId, SortedMap<String, Backup> restored, List<String> detached) {
    public TakenBack {
        restored = Collections.unmodifiableSortedMap(new TreeMap<>(restored));
        detached = List.copyOf(detached);
    }

    public record Backup(String sha256, Instant at, long sizeBytes) {}
}
