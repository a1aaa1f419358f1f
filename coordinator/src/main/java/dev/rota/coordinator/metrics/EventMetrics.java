package dev.rota.coordinator.metrics;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.port.Measurements;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.Unit;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The counters and histograms of what this process has measured while it led. Thread-safe. */
public final class EventMetrics implements Measurements {
    private final Histogram commits = histogram(
                    "rota_commit_duration_seconds",
                    "Time from proposing a journal record until it is committed and applied.")
            .classicUpperBounds(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 15)
            .build();
    private final Counter commitFailures =
            counter("rota_commit_failures_total", "Proposed journal records that failed or whose outcome is unknown.");
    private final Histogram steps = histogram(
                    "rota_step_duration_seconds", "Duration of steps, as their agents report it.")
            .labelNames("cluster", "phase", "outcome")
            .classicUpperBounds(0.1, 0.5, 1, 5, 15, 30, 60, 120, 300, 900, 1800, 3600)
            .build();
    private final Counter probes = counter("rota_probes_total", "Probes of the service during rollouts.", "cluster");
    private final Counter probeFailures =
            counter("rota_probe_failures_total", "Probes of the service that failed.", "cluster");

    private static Histogram.Builder histogram(String name, String help) {
        return Histogram.builder().name(name).help(help).classicOnly().withoutExemplars();
    }

    private static Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .build();
    }

    @Override
    public void committed(Duration latency) {
        commits.observe(Unit.nanosToSeconds(latency.toNanos()));
    }

    @Override
    public void commitFailed() {
        commitFailures.inc();
    }

    @Override
    public void stepEnded(String cluster, Phase phase, StepReport.Outcome outcome, Duration duration) {
        steps.labelValues(cluster, phase.label(), outcome.label()).observe(Unit.millisToSeconds(duration.toMillis()));
    }

    @Override
    public void probed(String cluster, boolean ok) {
        probes.labelValues(cluster).inc();
        if (!ok) {
            probeFailures.labelValues(cluster).inc();
        }
    }

    /** Drops the series of all other clusters, and starts these clusters' counters at 0, or a rate would miss the first increase. */
    Stream<MetricSnapshot> snapshots(Set<String> clusters) {
        steps.removeIf(labels -> !clusters.contains(labels.get(0)));
        for (Counter counter : List.of(probes, probeFailures)) {
            counter.removeIf(labels -> !clusters.contains(labels.get(0)));
            clusters.forEach(counter::initLabelValues);
        }
        return Stream.of(
                commits.collect(),
                commitFailures.collect(),
                steps.collect(),
                probes.collect(),
                probeFailures.collect());
    }
}
