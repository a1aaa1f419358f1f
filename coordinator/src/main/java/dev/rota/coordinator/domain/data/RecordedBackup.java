package dev.rota.coordinator.domain.data;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.RollbackSource;

/**
 * A verified backup on a node, and the state of the data that it covers.
 *
 * @param hop the id of the hop that names it on the node, such as {@code chat-7.1}
 * @param release the release that the node ran
 * @param holder whether the step was asked to include the shared data
 */
public record RecordedBackup(
        String hop,
        String node,
        Version release,
        RollbackSource.Backup file,
        boolean holder,
        DataState own,
        DataState shared) {
    /** The id of the rollout that made it. */
    public String rollout() {
        return hop.substring(0, hop.lastIndexOf('.'));
    }
}
