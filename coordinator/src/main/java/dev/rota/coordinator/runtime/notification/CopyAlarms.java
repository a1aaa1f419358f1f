package dev.rota.coordinator.runtime.notification;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.agents.CopyStatus;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Notifies once of copies that are damaged, lost or old. Confined to the leader's event loop. */
public final class CopyAlarms {
    private static final Duration EVERY = Duration.ofSeconds(30);

    private final ClusterConfig config;
    private final CopyMonitor copies;
    private final Announcements announcements;
    private final Clock clock;

    /** The journal drops a repeated request id too, which covers a change of leader. */
    private final Set<String> announced = ConcurrentHashMap.newKeySet();

    private Duration next = Duration.ZERO;

    public CopyAlarms(ClusterConfig config, CopyMonitor copies, Announcements announcements, Clock clock) {
        this.config = config;
        this.copies = copies;
        this.announcements = announcements;
        this.clock = clock;
    }

    /** Call it periodically while this member leads. */
    public void tick() {
        if (clock.passed().compareTo(next) < 0) {
            return;
        }
        next = clock.passed().plus(EVERY);
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            for (String node : cluster.nodeNames()) {
                copies.status(cluster.name(), node)
                        .flatMap(CopyStatus::problem)
                        .filter(trouble -> trouble.incident().isPresent())
                        .ifPresent(trouble -> announce(cluster.name(), trouble));
            }
        }
    }

    private void announce(String cluster, CopyStatus.Trouble trouble) {
        String id = Entry.Announced.COPIES
                + String.join(
                        "/", trouble.code().name(), cluster, trouble.incident().orElseThrow());
        if (announced.add(id)) {
            var unused = announcements.announce(id, cluster, trouble.sentence()).exceptionally(failure -> {
                announced.remove(id);
                return null;
            });
        }
    }
}
