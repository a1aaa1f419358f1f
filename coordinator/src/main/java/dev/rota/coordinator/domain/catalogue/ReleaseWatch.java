package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The last check of a cluster's release source, and the state of its policy.
 *
 * @param problem why the check failed; {@code offers} are then those of the last successful one
 * @param offers when each release was published, or else first seen; without pre-releases
 */
public record ReleaseWatch(
        String product,
        Instant checkedAt,
        String source,
        String problem,
        SortedMap<Version, Instant> offers,
        PolicyState policy) {
    /** Beyond this number, offers are dropped if they are older than the cluster's release. */
    public static final int MAX_OFFERS = 500;

    public ReleaseWatch {
        offers = Collections.unmodifiableSortedMap(new TreeMap<>(offers));
    }

    /**
     * What a policy is doing or waiting for.
     *
     * @param code why it needs an operator; empty if it does not
     */
    public record PolicyState(String code, String sentence) {
        public static final PolicyState NEW = new PolicyState("", "it has not run yet");
    }

    public ReleaseWatch with(PolicyState state) {
        return new ReleaseWatch(product, checkedAt, source, problem, offers, state);
    }
}
