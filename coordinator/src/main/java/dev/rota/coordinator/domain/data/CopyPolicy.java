package dev.rota.coordinator.domain.data;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Where a cluster's backups are copied to.
 *
 * @param repository as restic takes it, without a password
 * @param required whether a rollout is held if the repository cannot be used
 * @param keep how many copies of each node are kept, besides those that a rollback needs; 0 for all
 * @param maxAge how old the backup of a node's newest copy may be
 */
public record CopyPolicy(String repository, boolean required, int keep, Duration maxAge) {
    /** The settings that apply unless the configuration has others. It has no repository. */
    public static final CopyPolicy NONE = new CopyPolicy("", false, 7, Duration.ofDays(7));

    /** The policies of all clusters. */
    public record Table(CopyPolicy otherwise, Map<String, CopyPolicy> clusters) {
        public static final Table EMPTY = new Table(NONE, Map.of());

        /** Empty if the cluster has no repository. */
        public Optional<CopyPolicy> of(String cluster) {
            return Optional.of(clusters.getOrDefault(cluster, otherwise))
                    .filter(policy -> !policy.repository().isEmpty());
        }
    }
}
