package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.http.HttpListener;
import dev.rota.coordinator.metrics.CertificateGauges;
import dev.rota.coordinator.metrics.ClusterGauges;
import dev.rota.coordinator.metrics.EventMetrics;
import dev.rota.coordinator.metrics.Exposition;
import dev.rota.coordinator.metrics.Health;
import dev.rota.coordinator.metrics.MetricsHandler;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.access.CertificateExpiry;
import dev.rota.coordinator.service.view.CoordinatorViews;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import dev.rota.coordinator.service.view.RunViews;
import dev.rota.coordinator.service.view.StatusViews;
import dev.rota.net.PemFiles;
import dev.rota.net.TlsCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the metrics and health checks. Unless they are configured, no class of Jetty or Prometheus is loaded. */
final class MetricsWiring {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsWiring.class);

    private MetricsWiring() {}

    /** Call this last: readiness relies on the port being open only while the coordinator serves. */
    static void start(CoordinatorConfig config, Coordinator c, ResourceStack resources) throws IOException {
        if (config.metrics().isPresent()) {
            CoordinatorConfig.Listen listen = config.metrics().get();
            HttpListener listener =
                    listen(address(listen), ownCertificates(config, c.clock().now()), c);
            resources.add(listener);
            LOG.info("metrics are served on {}", new CoordinatorConfig.Listen(listen.host(), listener.port()));
        }
    }

    static HttpListener listen(InetSocketAddress address, Map<String, Instant> ownCertificates, Coordinator c)
            throws IOException {
        Health health = new Health(c.members(), System::nanoTime);
        c.onTick(health::tick);
        EventMetrics events = new EventMetrics();
        c.measure(events);
        Exposition exposition = new Exposition(
                ProgramVersion.text(),
                health,
                events,
                new ClusterGauges(c.stateReader(), c.config(), statusViews(c), c.clock()),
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

    /** Read once, like the certificates themselves: a replaced file is not in use before a restart. */
    private static Map<String, Instant> ownCertificates(CoordinatorConfig config, Instant now) throws IOException {
        Map<String, Instant> expiry = new HashMap<>();
        expiry.put("ca", earliest(TlsCredentials.authoritiesIn(config.tls().ca(), now)));
        expiry.put("coordinator", earliest(PemFiles.certificates(config.tls().certificate())));
        if (config.web().isPresent()) {
            expiry.put(
                    "console", earliest(PemFiles.certificates(config.web().get().certificate())));
        }
        return expiry;
    }

    private static Instant earliest(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static StatusViews statusViews(Coordinator c) {
        LiveRolloutViews rollouts = new LiveRolloutViews(c.stateReader(), c.agents(), c.recipeAdoption(), c.clock());
        return new StatusViews(
                c.stateReader(),
                c.config(),
                c.revisions(),
                c.agents(),
                c.members(),
                c.journal(),
                c.silentAgents(),
                c.moduleWatch(),
                new CoordinatorViews(c.members(), c.journal()),
                rollouts,
                new RunViews(c.stateReader(), c.agents(), rollouts, c.clock()),
                c.forecasts(),
                c.clock(),
                c.clocks(),
                c.members().own(),
                ProgramVersion.text());
    }
}
