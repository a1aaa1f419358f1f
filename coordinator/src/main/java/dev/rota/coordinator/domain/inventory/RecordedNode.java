package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.version.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * A node's expected state, recorded when a rollout ends, its cluster is first observed, or an operator accepts drift.
 *
 * @param artifactSha256 the artifact of the current release; empty if unknown
 * @param recipeDigest the digest of its agent's recipe
 * @param members the product's members as the node listed them, sorted; empty if it lists none
 * @param by the operator who accepted this state, or the rollout that produced it; empty if it is the first observation
 * @param reason the operator's reason for accepting it; empty if recorded automatically
 * @param drift the differences from this record at the last observation; empty if there are none
 * @param driftSince when the drift was first seen; present if there is any
 */
@Value.Builder
public record RecordedNode(
        Version version,
        String artifactSha256,
        String recipeDigest,
        List<String> members,
        Instant at,
        String by,
        String reason,
        List<String> drift,
        Optional<Instant> driftSince)
        implements WithRecordedNode {
    public RecordedNode {
        members = List.copyOf(members);
        drift = List.copyOf(drift);
    }

    /** Creates a record without drift. */
    public RecordedNode(
            Version version,
            String artifactSha256,
            String recipeDigest,
            List<String> members,
            Instant at,
            String by,
            String reason) {
        this(version, artifactSha256, recipeDigest, members, at, by, reason, List.of(), Optional.empty());
    }

    /** Returns a copy with the current drift. The time of the first difference is kept. */
    public RecordedNode drifting(List<String> now, Instant seen) {
        return withDrift(now).withDriftSince(now.isEmpty() ? Optional.empty() : driftSince.or(() -> Optional.of(seen)));
    }
}
