package dev.rota.coordinator.domain.plan;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The hop of an earlier rollout that a rollback hop reverts.
 *
 * @param rollout the earlier rollout's id
 * @param hopId the hop's id in that rollout, which names its backups
 * @param restored the backups to restore by node, losing later writes; empty to keep the data
 * @param detached nodes that left the cluster in an aborted rollout, after a verified backup, and have not joined again
 */
public record RollbackSource(String rollout, String hopId, SortedMap<String, Backup> restored, List<String> detached) {
    public RollbackSource {
        restored = Collections.unmodifiableSortedMap(new TreeMap<>(restored));
        detached = List.copyOf(detached);
    }

    /** Creates a source without detached nodes. */
    public RollbackSource(String rollout, String hopId, SortedMap<String, Backup> restored) {
        this(rollout, hopId, restored, List.of());
    }

    /** The source of a hop that reverts nothing, and only joins these nodes to the others. */
    public static RollbackSource rejoining(List<String> nodes) {
        return new RollbackSource("", "", new TreeMap<>(), nodes);
    }

    /** Whether the hop reverts no rollout, and only joins nodes to the others. */
    public boolean rejoins() {
        return rollout.isEmpty() && !detached.isEmpty();
    }

    /** Whether the rollback restores backups. */
    public boolean restores() {
        return !restored.isEmpty();
    }

    /**
     * A verified backup of a node.
     *
     * @param sha256 of the archive
     * @param at when the backup began, by the leader's clock; in a plan without guarded restores, when it ended
     */
    public record Backup(String sha256, Instant at, long sizeBytes) {}
}
