package dev.rota.coordinator.metrics;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;

/** The state of the copies of backups, for the clusters that have a repository. */
public final class CopyGauges {
    private final ClusterConfig config;
    private final CopyMonitor copies;

    public CopyGauges(ClusterConfig config, CopyMonitor copies) {
        this.config = config;
        this.copies = copies;
    }

    void addTo(GaugeValues values) {
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            for (String node : cluster.nodeNames()) {
                copies.status(cluster.name(), node).ifPresent(status -> {
                    status.newest()
                            .ifPresent(at -> values.add(
                                    GaugeFamily.COPY_TIME, (double) at.getEpochSecond(), cluster.name(), node));
                    values.add(GaugeFamily.COPY_PROBLEM, status.problem().isPresent() ? 1 : 0, cluster.name(), node);
                });
            }
        }
    }
}
