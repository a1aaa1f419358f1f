package dev.rota.coordinator.app;

import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.http.HttpListener;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.security.WebCertificate;
import dev.rota.coordinator.security.WebOrigin;
import dev.rota.coordinator.web.ConsoleHandler;
import dev.rota.coordinator.web.ConsoleServices;
import dev.rota.coordinator.web.view.Links;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the web console of a coordinator that has {@code web} in its configuration. */
final class ConsoleServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleServer.class);

    private final CoordinatorConfig.Web settings;
    private final HttpListener listener;
    private volatile WebCertificate certificate;

    /** Starts serving, and records the console's address for the other coordinators. */
    ConsoleServer(CoordinatorConfig.Web settings, ConsoleServices services) throws IOException {
        this.settings = settings;
        this.certificate = certificate(settings);
        this.listener = HttpListener.start(
                "web", settings.listen().address(), Optional.of(certificate.context()), new ConsoleHandler(services));
        String origin = origin();
        services.members().console(services.members().own(), origin);
        LOG.info("the console is at {}; sign in with 'rota console'", origin);
    }

    /** Adds a link to this coordinator's console, if it has one, to each notification that it sends. */
    static NotificationTransport linking(NotificationTransport transport, CoordinatorMembers members) {
        return (target, notice, answer) -> {
            String origin = members.consoles().get(members.own());
            transport.send(target, origin == null ? notice : notice.withLink(origin + Links.about(notice)), answer);
        };
    }

    static WebCertificate certificate(CoordinatorConfig.Web settings) throws IOException {
        return WebCertificate.load(settings.certificate(), settings.key());
    }

    private String origin() throws IOException {
        String host = settings.listen().address().getAddress().isAnyLocalAddress()
                ? certificate.publicHost().orElse("localhost")
                : settings.listen().host();
        String url = settings.url().orElse("https://" + new CoordinatorConfig.Listen(host, listener.port()));
        return WebOrigin.parse(url).orElse("https://localhost:" + listener.port());
    }

    Instant expiry() {
        return certificate.leaf().getNotAfter().toInstant();
    }

    String fingerprint() {
        return certificate.fingerprint();
    }

    /** Reads the certificate again, so that a renewal needs no restart. After a failure the previous one stays in use. */
    void reload() {
        try {
            WebCertificate renewed = certificate(settings);
            listener.reload(renewed.context());
            certificate = renewed;
        } catch (IOException e) {
            LOG.error("the console keeps its previous certificate: {}", e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
