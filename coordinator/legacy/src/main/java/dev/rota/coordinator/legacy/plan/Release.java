package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.wire.journal.v1.ReleaseRecord;
import java.time.Instant;
import java.util.Optional;

/** A stored release. */
public record Release(ReleaseRecord stored, Version version, Optional<Withdrawal> withdrawn) {
    public String product() {
        return stored.getProduct();
    }

    public String sha256() {
        return stored.getArtifact().getSha256();
    }

    public String key() {
        return product() + "/" + version.text();
    }

    /** Whether adding the other release would change nothing. */
    public boolean repeatedBy(Release other) {
        ReleaseRecord added = other.stored;
        return sha256().equals(other.sha256())
                && stored.hasSoft() == added.hasSoft()
                && stored.getSoft() == added.getSoft()
                && stored.getReason().equals(added.getReason())
                && Version.tryParse(stored.getFollows()).equals(Version.tryParse(added.getFollows()))
                && stored.getReleased().equals(added.getReleased());
    }

    public Release withdrawn(Withdrawal withdrawal) {
        return new Release(stored, version, Optional.of(withdrawal));
    }

    public record Withdrawal(String reason, String by, Instant at) {}
}
