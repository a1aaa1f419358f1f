package dev.rota.coordinator.legacy.domain;

import dev.rota.coordinator.legacy.contract.Version;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

public record NodeObservation(
        String node,
        Optional<Version> version,
        String artifactSha256,
        boolean healthy,
        String unhealthyReason,
        Optional<List<String>> members,
        Optional<SortedMap<String, String>> replicas,
        long productMs) {}
