package dev.rota.coordinator.domain.monitoring;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of one PromQL query.
 *
 * @param series values by their labels, such as {@code {code="500"}}; the key is empty for a value without labels
 * @param error why the query failed; empty if it did not
 */
public record MetricResult(SortedMap<String, Double> series, String error) {
    public MetricResult {
        series = Collections.unmodifiableSortedMap(new TreeMap<>(series));
    }

    public static MetricResult of(Map<String, Double> series) {
        return new MetricResult(new TreeMap<>(series), "");
    }

    public static MetricResult failed(String error) {
        return new MetricResult(new TreeMap<>(), error);
    }
}
