package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Optional;

/**
 * A version of a product with its artifact, as an operator added it.
 *
 * @param soft whether a soft upgrade to this release is allowed; if empty, the product's own procedure decides
 * @param reason the reason for {@code soft}; not empty if {@code soft} is present
 * @param follows the direct predecessor, if the recipe's list does not give it
 * @param released the release date
 * @param withdrawn present if new plans may no longer use the release
 */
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

    /** Creates a release that has no date and is not withdrawn. */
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

    /** Finds the release whose artifact has this SHA-256. */
    public static Optional<Release> from(String artifactSha256, Collection<Release> releases) {
        return releases.stream()
                .filter(r -> r.hasFile() && r.artifact().sha256().equals(artifactSha256))
                .findFirst();
    }

    /** False for a withdrawn release that is not in the catalogue. */
    public boolean hasFile() {
        return !artifact.equals(ArtifactRef.NONE);
    }

    /** The catalogue key {@code product/version}, with the version as it was written. */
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

    /** The reason, author and time of a release's withdrawal. */
    public record Withdrawal(String reason, String by, Instant at) {}

    /** Content address, size in bytes and original name of an artifact. */
    public record ArtifactRef(String sha256, long sizeBytes, String fileName) {
        /** The placeholder for a release that is not in the catalogue. */
        public static final ArtifactRef NONE = new ArtifactRef("", 0, "");
    }
}
