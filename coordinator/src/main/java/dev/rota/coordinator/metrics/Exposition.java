package dev.rota.coordinator.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** All metrics of a coordinator in Prometheus's text format. */
public final class Exposition {
    static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private final Info build = Info.builder()
            .name("rota_build_info")
            .help("The version of this coordinator.")
            .labelNames("version")
            .build();
    private final Health health;
    private final EventMetrics events;
    private final ClusterGauges clusters;
    private final CopyGauges copies;
    private final CertificateGauges certificates;

    public Exposition(
            String version,
            Health health,
            EventMetrics events,
            ClusterGauges clusters,
            CopyGauges copies,
            CertificateGauges certificates) {
        this.copies = copies;
        this.health = health;
        this.events = events;
        this.clusters = clusters;
        this.certificates = certificates;
        build.addLabelValues(version);
    }

    /** Runs on the caller's thread, and one at a time, so that many scrapers cannot take more than one core. */
    synchronized byte[] scrape() throws IOException {
        boolean leads = health.leads();
        GaugeValues gauges = new GaugeValues();
        gauges.add(GaugeFamily.LEADER, leads ? 1 : 0);
        gauges.add(GaugeFamily.HAS_LEADER, health.hasLeader() ? 1 : 0);
        gauges.add(GaugeFamily.HEALTHY, health.alive() ? 1 : 0);
        certificates.addTo(gauges, leads);
        // A follower has no agents and may lag, so its view of the clusters would raise false alerts.
        if (leads) {
            clusters.addTo(gauges);
            copies.addTo(gauges);
        }
        MetricSnapshots.Builder all = MetricSnapshots.builder().metricSnapshot(build.collect());
        gauges.snapshots().forEach(all::metricSnapshot);
        events.snapshots(clusters.names()).forEach(all::metricSnapshot);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, all.build(), EscapingScheme.UNDERSCORE_ESCAPING);
        return text.toByteArray();
    }
}
