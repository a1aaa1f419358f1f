package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

public record RecordedNode(
        Version version,
        String artifactSha256,
        String recipeDigest,
        List<String> members,
        Instant at,
        String by,
        String reason,
        List<String> drift,
        Optional<Instant> driftSince) {
    public RecordedNode {
        members = List.copyOf(members);
        drift = List.copyOf(drift);
    }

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

    public RecordedNode withMembers(List<String> listed) {
        return new RecordedNode(version, artifactSha256, recipeDigest, listed, at, by, reason, drift, driftSince);
    }
}
