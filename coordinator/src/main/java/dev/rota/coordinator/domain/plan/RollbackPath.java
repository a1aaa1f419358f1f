package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.domain.catalogue.Release;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * The steps, artifact and obstacles for rolling a hop back to its source release.
 *
 * @param steps the phases with dedicated rollback actions; others use their forward actions
 * @param artifact the previous release's artifact, if known
 * @param readsNewerData the previous release runs on data that the new one has written
 * @param whileMixed {@code readsNewerData} applies only until every node has run the new release
 * @param obstacle why that release cannot be installed again; empty when no node reported an obstacle
 * @param needsBackup a rehearsal found that the new release converts the data, although the releases can run together
 * @param endsAtDrain a node that is rolled back gets its data from a node of the previous release that has not been drained
 */
@Value.Builder
public record RollbackPath(
        List<Plan.PlannedStep> steps,
        Optional<Release.ArtifactRef> artifact,
        boolean readsNewerData,
        boolean whileMixed,
        String obstacle,
        boolean needsBackup,
        boolean endsAtDrain)
        implements WithRollbackPath {
    public static final RollbackPath NONE = new RollbackPath(List.of(), Optional.empty(), false);

    public RollbackPath {
        steps = List.copyOf(steps);
    }

    public RollbackPath(List<Plan.PlannedStep> steps, Optional<Release.ArtifactRef> artifact, boolean readsNewerData) {
        this(steps, artifact, readsNewerData, false, "", false, false);
    }

    /** Whether the data can be kept only while some member has the previous release. */
    public boolean needsMix() {
        return whileMixed && !readsNewerData;
    }
}
