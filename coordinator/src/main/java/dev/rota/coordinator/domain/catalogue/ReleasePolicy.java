package dev.rota.coordinator.domain.catalogue;

import java.time.Duration;
import java.util.Optional;

/**
 * A standing order to upgrade a cluster in a window.
 *
 * @param patchesOnly only to releases of the series that the cluster runs
 * @param allowsPartialRollback also if a rollback could not restore a database
 */
public record ReleasePolicy(
        String window, boolean patchesOnly, Duration minAge, Optional<Trial> after, boolean allowsPartialRollback) {
    /** The author of its plans. No operator can have this name. */
    public static final String AUTHOR = "the release policy";

    /** Another cluster that must have run a release for some time. */
    public record Trial(String cluster, Duration time) {}
}
