package dev.rota.coordinator.legacy.plan;

import java.util.List;
import java.util.Optional;

/** Frozen copy of {@code domain.WayBack} as of journal format 6. */
public record WayBack(
        List<Plan.PlannedStep> steps, Optional<Release.ArtifactRef> artifact, boolean readsNewerData, String obstacle) {
    public static final WayBack NONE = new WayBack(List.of(), Optional.empty(), false);

    public WayBack {
        steps = List.copyOf(steps);
    }

    public WayBack(List<Plan.PlannedStep> steps, Optional<Release.ArtifactRef> artifact, boolean readsNewerData) {
        this(steps, artifact, readsNewerData, "");
    }
}
