package dev.rota.coordinator.domain.data;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import java.util.Objects;
import java.util.Optional;

/** Decides whether a release of a recipe's product may run on recorded data. */
public record DataFit(Recipe recipe) {
    /**
     * Why a release must not run on a store.
     *
     * @param sentence names the store and the cause
     */
    public record Misfit(Problem problem, DataState state, String sentence) {}

    /** What is wrong with the data. */
    public enum Problem {
        /** An observation contradicts the record. */
        UNKNOWN,
        /** A change was begun and not finished. */
        UNFINISHED,
        /** A newer release has changed it irreversibly. */
        TOO_NEW,
        /** The release's migration has not run. */
        NOT_MIGRATED
    }

    /** Whether the nodes use one store. */
    public boolean sharesData() {
        return recipe.clustering().dataShared() || migratesOnce() || hasHolder();
    }

    /** Whether the recipe's migration runs on one node for all. */
    public boolean migratesOnce() {
        return migrates()
                && Objects.requireNonNull(recipe.phases().get(Phase.MIGRATE)).once();
    }

    /** Whether restoring a backup also restores the shared store. */
    public boolean coversShared(RecordedBackup backup) {
        return sharesData() && (backup.holder() || !hasHolder());
    }

    /** Whether only one node backs up the shared store. The text of a record contains all its templates. */
    public boolean hasHolder() {
        return (recipe.phases().get(Phase.BACKUP) + " " + recipe.execution().environment())
                .contains(Values.BACKUP_SHARED);
    }

    /** The state of the store that a node's migration changes. */
    public Optional<DataState> migrated(ClusterData data, String node) {
        return migratesOnce() ? data.shared() : data.node(node);
    }

    /** The version that a migration starts from. After a rollback that kept the data, it is newer than the running release. */
    public Version migrationSource(ClusterData data, String node, Version running, Version target) {
        return migrated(data, node)
                .map(DataState::version)
                .filter(version -> version.compareTo(running) > 0 && version.compareTo(target) < 0)
                .orElse(running);
    }

    /** Why a node must not run a release; empty if no obstacle is known. */
    public Optional<Misfit> misfit(ClusterData data, String node, Version release) {
        return misfit(data.shared(), data.node(node), node, release);
    }

    /** Checks a release against the given states of the shared store and the node's own data. */
    public Optional<Misfit> misfit(Optional<DataState> shared, Optional<DataState> own, String node, Version release) {
        return shared.filter(state -> sharesData())
                .flatMap(state -> misfit("the shared data", state, release, migrates()))
                .or(() -> own.flatMap(
                        state -> misfit("the data of " + node, state, release, migrates() && !migratesOnce())));
    }

    public boolean migrates() {
        return recipe.phases().containsKey(Phase.MIGRATE);
    }

    public boolean finalizes() {
        return recipe.phases().containsKey(Phase.FINALIZE);
    }

    /** Whether the recipe lets two releases run together. */
    public boolean mixes(Version one, Version other) {
        return one.equals(other)
                || (one.sameSeries(other, recipe.versioning().seriesParts())
                        ? recipe.upgrades().procedure().softUpdate()
                        : recipe.upgrades().procedure().softUpgrade());
    }

    /**
     * Reports an unfinished migration of the shared store. After a soft hop the old release may keep using that store, so this is no
     * misfit.
     */
    public Optional<Misfit> halfMigrated(Optional<DataState> shared) {
        return shared.filter(state -> sharesData() && migrates() && state.awaits(DataState.Change.MIGRATION))
                .map(state -> new Misfit(
                        Problem.UNFINISHED,
                        state,
                        unfinished("the shared data", state.unfinished().orElseThrow())));
    }

    private Optional<Misfit> misfit(String store, DataState state, Version release, boolean migrates) {
        return problem(state, release, migrates, sharesData())
                .map(problem -> new Misfit(
                        problem,
                        state,
                        switch (problem) {
                            case UNKNOWN ->
                                store + " is unknown: Rota recorded " + state.describe() + ", but "
                                        + state.contradiction().orElseThrow().evidence();
                            case UNFINISHED ->
                                unfinished(store, state.unfinished().orElseThrow());
                            case TOO_NEW ->
                                state.floor().orElseThrow() + " has changed " + store + ", and " + release
                                        + " cannot run on it";
                            case NOT_MIGRATED ->
                                store + " has not been migrated from " + state.version() + " to " + release;
                        }));
    }

    /** An old release may run on half-migrated data only if it already did so during a soft hop. */
    static Optional<Problem> problem(DataState state, Version release, boolean migrates, boolean shared) {
        if (state.contradiction().isPresent()) {
            return Optional.of(Problem.UNKNOWN);
        }
        boolean unfinished = state.unfinished()
                .filter(u -> switch (u.change()) {
                    case MIGRATION -> migrates && !(shared && state.toleratedBy(release));
                    case CATCH_UP -> release.compareTo(u.target()) >= 0;
                    case REVERT -> migrates;
                    case RESTORE -> true;
                })
                .isPresent();
        if (unfinished) {
            return Optional.of(Problem.UNFINISHED);
        }
        if (state.floor().filter(floor -> floor.compareTo(release) > 0).isPresent()) {
            return Optional.of(Problem.TOO_NEW);
        }
        return migrates && release.compareTo(state.version()) > 0
                ? Optional.of(Problem.NOT_MIGRATED)
                : Optional.empty();
    }

    private static String unfinished(String store, DataState.Unfinished u) {
        return "rollout " + u.rollout() + " did not finish "
                + switch (u.change()) {
                    case MIGRATION -> "migrating " + store + " to " + u.target();
                    case CATCH_UP -> "adapting " + store + " to " + u.target();
                    case REVERT -> "reverting " + store + " to " + u.target();
                    case RESTORE -> "restoring " + store;
                };
    }
}
