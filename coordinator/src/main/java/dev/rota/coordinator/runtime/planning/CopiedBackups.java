package dev.rota.coordinator.runtime.planning;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.plan.rollback.RestorePlanner.Restoring;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Adds the copies in a repository to the backups that a restore can choose from. The journal may not know them: it keeps only the recent
 * rollouts, and may itself come from an older backup.
 */
public final class CopiedBackups {
    private final ClusterConfig config;
    private final CopyMonitor copies;

    public CopiedBackups(ClusterConfig config, CopyMonitor copies) {
        this.config = config;
        this.copies = copies;
    }

    /** An empty list at once if the cluster has no repository. */
    CompletableFuture<BackupList> list(String cluster, String node) {
        return config.copies(cluster).isEmpty()
                ? CompletableFuture.completedFuture(BackupList.getDefaultInstance())
                : copies.list(cluster, List.of(node))
                        .thenApply(lists -> lists.getOrDefault(
                                node,
                                BackupList.newBuilder()
                                        .setRepositoryProblem("its agent is not connected, or has not answered")
                                        .build()));
    }

    /** The journal's backups and the copies. The wanted backup may also be named by its snapshot, and a foreign one only by that. */
    static Restoring merged(Restoring known, BackupList listed) {
        List<SavedBackup> all = new ArrayList<>(known.saved());
        String wanted = known.backup();
        boolean inJournal = known.saved().stream().anyMatch(saved -> saved.hop().equals(known.backup()));
        for (BackupCopy copy : listed.getCopiesList()) {
            Backup backup = copy.getBackup();
            // The name of its own hop could be used again by a coordinator that was restored.
            String rollout = "copy-" + Snapshot.shortId(copy.getSnapshot());
            boolean bySnapshot = Snapshot.isNamedBy(copy.getSnapshot(), known.backup())
                    || known.backup().equals(rollout + ".1");
            Optional<Version> version = Version.tryParse(backup.getVersion());
            if (version.isEmpty() || (copy.getForeign() && !bySnapshot)) {
                continue;
            }
            Optional<SavedBackup> same = all.stream()
                    .filter(saved -> saved.backup().sha256().equals(backup.getSha256()))
                    .findFirst();
            SavedBackup saved = same.orElseGet(() -> new SavedBackup(
                    rollout,
                    rollout + ".1",
                    version.get(),
                    new RollbackSource.Backup(
                            backup.getSha256(), TimeCodec.instant(backup.getAt()), backup.getSizeBytes()),
                    copy.getHolder()));
            if (same.isEmpty()) {
                all.add(saved);
            }
            if (bySnapshot || (!inJournal && backup.getHop().equals(wanted))) {
                wanted = saved.hop();
            }
        }
        if (all.size() > known.saved().size()) {
            all.sort(Comparator.comparing((SavedBackup saved) -> saved.backup().at())
                    .reversed());
        }
        return new Restoring(known.node(), wanted, all, known.left());
    }
}
