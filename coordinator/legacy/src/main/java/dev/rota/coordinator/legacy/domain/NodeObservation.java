package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Frozen copy of {@code domain.NodeObservation} as of journal format 6. */
public record NodeObservation(
        String node,
        Instant at,
        String member,
        Optional<Version> version,
        String artifactSha256,
        boolean healthy,
        String unhealthyReason,
        Optional<List<String>> members,
        Optional<SortedMap<String, String>> replicas,
        long diskFreeBytes,
        List<String> problems,
        long productMs,
        Optional<String> master,
        Optional<Survey> survey) {
    public NodeObservation {
        members = members.map(List::copyOf);
        problems = List.copyOf(problems);
    }

    public NodeObservation(
            String node,
            Instant at,
            String member,
            Optional<Version> version,
            String artifactSha256,
            boolean healthy,
            String unhealthyReason,
            Optional<List<String>> members,
            Optional<SortedMap<String, String>> replicas,
            long diskFreeBytes,
            List<String> problems,
            long productMs,
            Optional<String> master) {
        this(
                node,
                at,
                member,
                version,
                artifactSha256,
                healthy,
                unhealthyReason,
                members,
                replicas,
                diskFreeBytes,
                problems,
                productMs,
                master,
                Optional.empty());
    }
}
