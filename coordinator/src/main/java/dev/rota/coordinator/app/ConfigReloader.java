package dev.rota.coordinator.app;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.logs.DirectoryNotificationStore;
import dev.rota.coordinator.port.check.ExternalChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.port.notification.NotificationStore;
import dev.rota.coordinator.port.notification.NotificationTransport;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.web.oidc.IdentityProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the configuration of a running coordinator again, and applies all of it that can change, or nothing. */
final class ConfigReloader {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReloader.class);

    private final CoordinatorConfig started;
    private final Coordinator coordinator;
    private final NotificationTransport messenger;
    private final IdentityProvider provider;

    ConfigReloader(
            CoordinatorConfig started,
            Coordinator coordinator,
            NotificationTransport messenger,
            IdentityProvider provider) {
        this.provider = provider;
        this.started = started;
        this.coordinator = coordinator;
        this.messenger = messenger;
    }

    /** Logs the outcome, and keeps a problem for {@code rota doctor} until the next reload. */
    synchronized void reload(Path file) {
        String problem;
        try {
            problem = apply(file, CoordinatorConfig.load(file));
        } catch (ConfigException e) {
            LOG.error("the configuration was not reloaded, and the previous one stays in force:\n{}", e.getMessage());
            // The details may quote secrets of the file, and viewers can run doctor.
            problem = "the last reload changed nothing, because " + file + " or a recipe is invalid;"
                    + " 'rota-coordinator check --config " + file + "' lists the errors";
        } catch (IOException e) {
            LOG.error("the configuration was not reloaded, and the previous one stays in force: {}", e.toString());
            problem = "the last reload changed nothing: " + e;
        }
        coordinator.members().reloadProblem(started.name(), problem);
    }

    private String apply(Path file, CoordinatorConfig next) throws IOException {
        NotificationStore store = new DirectoryNotificationStore(DataLayout.notifications(started.data()));
        ExternalChecks checks = coordinator.config().settings().outside().checks();
        List<String> objections = coordinator
                .configurationChanges()
                .apply(new ClusterConfig.Settings(
                        next.inventory(),
                        next.recipes(),
                        new ExternalMonitoring(checks, next.checks(), next.commands(), next.review()),
                        next.releases(),
                        next.copies(),
                        next.owners()))
                .join();
        if (!objections.isEmpty()) {
            String reasons = String.join(". Also, ", objections);
            LOG.error("the configuration was not reloaded, and the previous one stays in force: {}", reasons);
            return "the last reload changed nothing: " + reasons;
        }
        provider.configure(next.oidc());
        coordinator.clocks().limit(next.clockSkew());
        coordinator.members().settings(next.shared());
        coordinator.notifications().reconfigure(next.notifications(), messenger, store);
        Inventory effective = coordinator.config().inventory();
        warnOfOverrides(next.inventory(), effective);
        List<String> fixed = needingRestart(next);
        String problem = fixed.isEmpty() ? "" : "changed settings need a restart: " + String.join(", ", fixed);
        if (!problem.isEmpty()) {
            LOG.warn(problem);
        }
        LOG.info(
                "reloaded {}: clusters: {}, nodes: {}",
                file,
                effective.clusters().size(),
                effective.nodeCount());
        return problem;
    }

    private static void warnOfOverrides(Inventory configured, Inventory effective) {
        for (Inventory.Cluster cluster : configured.clusters()) {
            Set<Inventory.Node> inForce = Set.copyOf(effective
                    .cluster(cluster.name())
                    .map(Inventory.Cluster::nodes)
                    .orElse(List.of()));
            cluster.nodes().stream()
                    .filter(node -> !inForce.contains(node))
                    .forEach(node -> LOG.warn(
                            "the file's entry for node {} has no effect, because 'rota nodes' removed or changed it",
                            node.name()));
        }
    }

    private List<String> needingRestart(CoordinatorConfig next) {
        Map<String, Function<CoordinatorConfig, Object>> fixed = Map.of(
                "name",
                CoordinatorConfig::name,
                "data",
                CoordinatorConfig::data,
                "listen",
                CoordinatorConfig::listen,
                "tls",
                CoordinatorConfig::tls,
                "heartbeat",
                CoordinatorConfig::heartbeat,
                "observe",
                CoordinatorConfig::observe,
                "coordinators",
                CoordinatorConfig::coordinators,
                "failure_detection",
                CoordinatorConfig::failureDetection,
                "web",
                CoordinatorConfig::web,
                "metrics",
                CoordinatorConfig::metrics);
        return fixed.entrySet().stream()
                .filter(e -> !e.getValue().apply(started).equals(e.getValue().apply(next)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
