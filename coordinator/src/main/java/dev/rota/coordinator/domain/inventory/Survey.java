package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.version.Version;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An agent's report on its installation, requested when a plan is created or applied.
 *
 * @param facts named as for {@code --assume}
 * @param warnings what an operator should know before the node is stopped
 * @param error why facts and warnings are unknown; empty when the survey succeeded
 * @param rollbackObstacle why the running release could not be installed again; empty when it could
 * @param rollbackVersions releases the node can install from its own disk
 * @param installed the release on the node's disk, if the agent can tell
 * @param backups empty from an agent that cannot guard a restore
 * @param dataVersion the release whose format the data says it has, or its leading numbers
 */
public record Survey(
        Map<String, String> facts,
        List<String> warnings,
        String error,
        String rollbackObstacle,
        List<Version> rollbackVersions,
        Optional<Version> installed,
        Optional<BackupInventory> backups,
        Optional<Version> dataVersion,
        List<AddOn> addOns,
        List<DataPlace> places) {
    public Survey {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
        warnings = List.copyOf(warnings);
        rollbackVersions = List.copyOf(rollbackVersions);
    }

    /** Whether a backup is proven to be gone from the node's disk. */
    public boolean lacksBackup(String hop, String sha256) {
        return backups.filter(found -> found.lacks(hop, sha256)).isPresent();
    }
}
