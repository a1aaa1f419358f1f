package dev.rota.agent.copy;

import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupCopy;

/** A snapshot that holds a node's backup. */
public record Copy(Snapshot snapshot, BackupCopy described) {
    public Backup backup() {
        return described.getBackup();
    }

    boolean holds(String sha256) {
        return backup().getSha256().equals(sha256);
    }

    boolean isNamedBy(String id) {
        return Snapshot.isNamedBy(snapshot.id(), id);
    }
}
