package dev.rota.coordinator.legacy.plan;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code domain.Patch} as of journal format 6. */
public record Patch(
        SortedMap<String, List<Reload.Change>> packages, Reboot reboot, boolean securityOnly, String recipeDigest) {
    public Patch {
        SortedMap<String, List<Reload.Change>> all = new TreeMap<>();
        packages.forEach((node, list) -> all.put(node, List.copyOf(list)));
        packages = Collections.unmodifiableSortedMap(all);
    }

    public enum Reboot {
        WHEN_NEEDED,
        ALWAYS,
        NEVER;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public static Optional<Reboot> of(String label) {
            return Arrays.stream(values()).filter(r -> r.label().equals(label)).findFirst();
        }
    }
}
