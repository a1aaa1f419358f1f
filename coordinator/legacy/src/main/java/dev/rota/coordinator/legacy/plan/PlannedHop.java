package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.wire.journal.v1.ArtifactRecord;
import dev.rota.wire.journal.v1.PatchRecord;
import dev.rota.wire.journal.v1.ReloadRecord;
import java.util.List;
import java.util.Optional;

public record PlannedHop(
        Version from,
        Version to,
        int firstBatch,
        Mode mode,
        List<String> reasons,
        boolean downgrade,
        ArtifactRecord artifact,
        WayBack wayBack,
        Optional<TakenBack> takesBack,
        Optional<ReloadRecord> reload,
        Optional<PatchRecord> patch) {
    public boolean usesLocalRelease() {
        return takesBack.isPresent() && reload.isEmpty() && artifact.equals(ArtifactRecord.getDefaultInstance());
    }

    public List<String> detached() {
        return takesBack.map(TakenBack::detached).orElse(List.of());
    }
}
