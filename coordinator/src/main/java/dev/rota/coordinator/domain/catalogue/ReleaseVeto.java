package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.time.Instant;

/**
 * An operator's decision against a release.
 *
 * @param cluster empty for a withdrawal, which applies to all
 * @param reason the operator's reason; for a step back, its rollout or node
 * @param by empty if unknown
 */
public record ReleaseVeto(
        String product, String cluster, Version version, Cause cause, String reason, String by, Instant at) {
    /** The names are stored in the journal. */
    public enum Cause {
        /** Withdrawn while it was not in the catalogue. It stays withdrawn when it is added. */
        WITHDRAWN,
        /** Withdrawn and then removed. Adding it lifts the veto. */
        REMOVED,
        REJECTED,
        ROLLED_BACK,
        /** A node returned to an older release. */
        REVERTED
    }

    public static ReleaseVeto of(String product, Version version, Cause cause, Release.Withdrawal w) {
        return new ReleaseVeto(product, "", version, cause, w.reason(), w.by(), w.at());
    }

    public Release.Withdrawal withdrawal() {
        return new Release.Withdrawal(reason, by, at);
    }

    public boolean concerns(String otherProduct, String otherCluster) {
        return product.equals(otherProduct) && cluster.equals(otherCluster);
    }

    public String sentence() {
        return version
                + switch (cause) {
                    case WITHDRAWN, REMOVED -> " was withdrawn by " + by;
                    case REJECTED -> " was rejected for " + cluster + " by " + by;
                    case ROLLED_BACK -> " was aborted or rolled back on " + cluster;
                    case REVERTED -> " was reverted on " + cluster;
                }
                + " (" + reason + ")";
    }
}
