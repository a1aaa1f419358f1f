package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.http.HttpListener;
import dev.rota.coordinator.metrics.CertificateGauges;
import dev.rota.coordinator.metrics.ClusterGauges;
import dev.rota.coordinator.metrics.CopyGauges;
import dev.rota.coordinator.metrics.EventMetrics;
import dev.rota.coordinator.metrics.Exposition;
import dev.rota.coordinator.metrics.Health;
import dev.rota.coordinator.metrics.MetricsHandler;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.net.PemFiles;
import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the metrics and health checks. Unless they are configured, no class of Jetty or Prometheus is loaded. */
final class MetricsWiring {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsWiring.class);

    private MetricsWiring() {}

    /** Call this last: readiness relies on the port being open only while the coordinator serves. */
    static void start(CoordinatorConfig config, Coordinator c, Optional<ConsoleServer> console, ResourceStack resources)
            throws IOException {
        if (config.metrics().isPresent()) {
            CoordinatorConfig.Listen listen = config.metrics().get();
            HttpListener listener = listen(
                    address(listen), ownCertificates(config, console, c.clock().now()), c);
            resources.add(listener);
            LOG.info("metrics are served on {}", new CoordinatorConfig.Listen(listen.host(), listener.port()));
        }
    }

    static HttpListener listen(InetSocketAddress address, Supplier<Map<String, Instant>> ownCertificates, Coordinator c)
            throws IOException {
        Health health = new Health(c.members(), System::nanoTime);
        c.onTick(health::tick);
        EventMetrics events = new EventMetrics();
        c.measure(events);
        Exposition exposition = new Exposition(
                ProgramVersion.text(),
                health,
                events,
                new ClusterGauges(
                        c.stateReader(),
                        c.config(),
                        OperatorWiring.statusViews(c, (rollout, outlook) -> outlook, ProgramVersion.text()),
                        c.clock()),
                new CopyGauges(c.config(), c.copies()),
                new CertificateGauges(
                        ownCertificates,
                        new CertificateExpiry(c.stateReader(), c.members(), c.announcements(), c.clock())::inUse));
        return MetricsHandler.listen(address, exposition, health);
    }

    private static InetSocketAddress address(CoordinatorConfig.Listen listen) throws IOException {
        try {
            return listen.address();
        } catch (UnknownHostException e) {
            throw new IOException("metrics: cannot listen on " + listen + ": unknown host", e);
        }
    }

    /** Only the console's certificate can be replaced without a restart. */
    private static Supplier<Map<String, Instant>> ownCertificates(
            CoordinatorConfig config, Optional<ConsoleServer> console, Instant now) throws IOException {
        Instant ca = earliest(TlsCredentials.authoritiesIn(config.tls().ca(), now));
        Instant own = earliest(PemFiles.certificates(config.tls().certificate()));
        return () -> console.map(web -> Map.of("ca", ca, "coordinator", own, "console", web.expiry()))
                .orElse(Map.of("ca", ca, "coordinator", own));
    }

    private static Instant earliest(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }
}
