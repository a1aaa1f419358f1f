package dev.rota.coordinator.legacy.plan;

import dev.rota.coordinator.legacy.contract.Version;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/** Frozen copy of {@code domain.Release} as of journal format 6. */
public record Release(
        String product,
        Version version,
        ArtifactRef artifact,
        Optional<Boolean> soft,
        String reason,
        Optional<Version> follows,
        Instant addedAt,
        String addedBy,
        Optional<LocalDate> released,
        Optional<Withdrawal> withdrawn) {
    public Release(
            String product,
            Version version,
            ArtifactRef artifact,
            Optional<Boolean> soft,
            String reason,
            Optional<Version> follows,
            Instant addedAt,
            String addedBy) {
        this(product, version, artifact, soft, reason, follows, addedAt, addedBy, Optional.empty(), Optional.empty());
    }

    public String key() {
        return product + "/" + version.text();
    }

    public Release released(Optional<LocalDate> day) {
        return new Release(product, version, artifact, soft, reason, follows, addedAt, addedBy, day, withdrawn);
    }

    public Release withdrawn(Withdrawal withdrawal) {
        return new Release(
                product, version, artifact, soft, reason, follows, addedAt, addedBy, released, Optional.of(withdrawal));
    }

    public record Withdrawal(String reason, String by, Instant at) {}

    public record ArtifactRef(String sha256, long sizeBytes, String fileName) {
        public static final ArtifactRef NONE = new ArtifactRef("", 0, "");
    }
}
