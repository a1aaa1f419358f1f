package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Recipe.FullStop;
import dev.rota.coordinator.legacy.contract.Version;
import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code domain.PlannedHop} as of journal format 6. */
public record PlannedHop(
        Version from,
        Version to,
        int firstBatch,
        Mode mode,
        FullStop strategy,
        List<Reason> reasons,
        List<String> migrations,
        boolean downgrade,
        Release.ArtifactRef artifact,
        List<Undo> undo,
        WayBack wayBack,
        Optional<TakenBack> takesBack,
        Optional<Reload> reload,
        Optional<Patch> patch) {
    public PlannedHop {
        reasons = List.copyOf(reasons);
        migrations = List.copyOf(migrations);
        undo = List.copyOf(undo);
    }

    public PlannedHop(
            Version from,
            Version to,
            int firstBatch,
            Mode mode,
            FullStop strategy,
            List<Reason> reasons,
            List<String> migrations,
            boolean downgrade,
            Release.ArtifactRef artifact,
            List<Undo> undo,
            WayBack wayBack,
            Optional<TakenBack> takesBack) {
        this(
                from,
                to,
                firstBatch,
                mode,
                strategy,
                reasons,
                migrations,
                downgrade,
                artifact,
                undo,
                wayBack,
                takesBack,
                Optional.empty(),
                Optional.empty());
    }

    public boolean usesLocalRelease() {
        return takesBack.isPresent() && reload.isEmpty() && artifact.equals(Release.ArtifactRef.NONE);
    }

    public List<String> detached() {
        return takesBack.map(TakenBack::detached).orElse(List.of());
    }
}
