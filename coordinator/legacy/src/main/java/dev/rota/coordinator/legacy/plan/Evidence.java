package dev.rota.coordinator.legacy.plan;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code domain.Evidence} as of journal format 6. */
public record Evidence(
        List<Citation> findings,
        List<ManualStep> manual,
        SortedMap<String, String> assumed,
        String override,
        String again,
        SortedMap<String, String> detected,
        List<String> warnings,
        List<SqlStep> sql) {
    public Evidence {
        findings = List.copyOf(findings);
        manual = List.copyOf(manual);
        assumed = Collections.unmodifiableSortedMap(new TreeMap<>(assumed));
        detected = Collections.unmodifiableSortedMap(new TreeMap<>(detected));
        warnings = List.copyOf(warnings);
        sql = List.copyOf(sql);
    }

    public static Evidence none() {
        return of(List.of(), List.of());
    }

    public static Evidence of(List<ManualStep> manual, List<String> warnings) {
        return new Evidence(List.of(), manual, new TreeMap<>(), "", "", new TreeMap<>(), warnings, List.of());
    }

    public List<String> statements(int batch) {
        return sql.stream()
                .filter(s -> s.batch() == batch)
                .flatMap(s -> s.statements().stream())
                .toList();
    }
}
