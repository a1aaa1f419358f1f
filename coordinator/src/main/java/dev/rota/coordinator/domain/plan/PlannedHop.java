package dev.rota.coordinator.domain.plan;

import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * One hop of a plan: it brings the cluster from one release to another.
 *
 * @param firstBatch the index of its first batch in the plan; the hop ends before the next hop's first batch
 * @param strategy how a full stop is done; irrelevant for soft
 * @param reasons the evaluated rules in order; exactly one decided
 * @param migrations the new release's migration scripts, in order; alternative names of one script are separated by {@code |}
 * @param downgrade the operator asked for an older version and the recipe allows it
 * @param artifact the artifact of the release it installs
 * @param undo the effects that can and cannot be rolled back
 * @param rollbackPath how to roll back a node's turn
 * @param rollbackOf the earlier hop that this one reverts, if any
 */
@Value.Builder
@SuppressWarnings("immutables:from")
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
        List<RollbackNote> undo,
        RollbackPath rollbackPath,
        Optional<RollbackSource> rollbackOf)
        implements WithPlannedHop {
    public PlannedHop {
        reasons = List.copyOf(reasons);
        migrations = List.copyOf(migrations);
        undo = List.copyOf(undo);
    }

    /** Whether it is a rollback or restore to a release that the nodes have on disk and the catalogue lacks. */
    public boolean usesLocalRelease() {
        return rollbackOf
                        .filter(t -> t.restores() || t.rejoins() || !from.equals(to))
                        .isPresent()
                && artifact.equals(Release.ArtifactRef.NONE);
    }

    /** Nodes that are outside the cluster when it begins; see {@link RollbackSource#detached}. */
    public List<String> detached() {
        return rollbackOf.map(RollbackSource::detached).orElse(List.of());
    }

    /** Identifies its evidence from production. A hop downwards has that of the upgrade which it reverses. */
    public HopFailure.Key key(String product) {
        return downgrade
                ? new HopFailure.Key(
                        product,
                        to,
                        from,
                        rollbackPath.artifact().map(Release.ArtifactRef::sha256).orElse(""))
                : new HopFailure.Key(product, from, to, artifact.sha256());
    }

    /** Merges this hop and the following ones, up to {@code last}, into one. */
    public PlannedHop upTo(PlannedHop last) {
        return withTo(last.to).withArtifact(last.artifact).withRollbackPath(last.rollbackPath);
    }
}
