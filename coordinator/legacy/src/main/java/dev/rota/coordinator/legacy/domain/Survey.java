package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Frozen copy of {@code domain.Survey} as of journal format 6. */
public record Survey(
        Map<String, String> facts,
        List<String> warnings,
        String error,
        String rollbackObstacle,
        List<Version> rollbackVersions) {
    public Survey {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
        warnings = List.copyOf(warnings);
        rollbackVersions = List.copyOf(rollbackVersions);
    }
}
