package dev.rota.coordinator.sim;

import java.util.List;

/** The journal records that a simulation has committed. */
public final class CommittedLog {
    private CommittedLog() {}

    public static List<byte[]> of(Site site) {
        while (site.cluster.leader().isEmpty()) {
            site.schedule.step();
        }
        return site.cluster.leader().orElseThrow().log.subList(0, site.committedIndex()).stream()
                .filter(entry -> !entry.isEpoch())
                .map(LogEntry::bytes)
                .toList();
    }
}
