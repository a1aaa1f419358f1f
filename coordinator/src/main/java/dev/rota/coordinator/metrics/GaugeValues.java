package dev.rota.coordinator.metrics;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/** The gauges of one scrape. Nothing is kept for the next one, so a series ends with what it describes. */
final class GaugeValues {
    private final Map<GaugeFamily, Gauge> gauges = new EnumMap<>(GaugeFamily.class);

    /** Adds to a series, which begins at 0. */
    void add(GaugeFamily family, double value, String... labels) {
        gauges.computeIfAbsent(family, GaugeFamily::create).labelValues(labels).inc(value);
    }

    Stream<MetricSnapshot> snapshots() {
        return gauges.values().stream().map(Gauge::collect);
    }
}
