package dev.rota.coordinator.legacy.plan;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code domain.Reload} as of journal format 6. */
public record Reload(SortedMap<String, List<Change>> changes, Optional<Release.ArtifactRef> artifact) {
    public Reload {
        SortedMap<String, List<Change>> all = new TreeMap<>();
        changes.forEach((node, list) -> all.put(node, List.copyOf(list)));
        changes = Collections.unmodifiableSortedMap(all);
    }

    public record Change(String name, String before, String after) {}
}
