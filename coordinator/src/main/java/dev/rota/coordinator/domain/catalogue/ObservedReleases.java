package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What was seen of a cluster's releases, on its nodes and at its source.
 *
 * @param nodes the release that each node last reported between rollouts
 */
public record ObservedReleases(
        String product, Map<String, Version> nodes, Map<Version, TrialRun> trials, Map<Version, SourceFile> files) {
    public ObservedReleases {
        nodes = Map.copyOf(nodes);
        trials = Map.copyOf(trials);
        files = Map.copyOf(files);
    }

    /**
     * How long all nodes were seen healthy on a release.
     *
     * @param sha256 of the catalogue's artifact when the count began; empty if it had none
     */
    public record TrialRun(Duration time, String sha256) {}

    /**
     * A file in the catalogue that the source has offered.
     *
     * @param addedAt identifies the catalogue's entry
     * @param replaced whether the source has another file now
     * @param changedAt when the source was last found to have replaced a file of this version
     */
    public record SourceFile(Instant addedAt, boolean replaced, Instant changedAt) {}

    public Optional<SourceFile> file(Release release) {
        return Optional.ofNullable(files.get(release.version()))
                .filter(f -> product.equals(release.product()) && f.addedAt().equals(release.addedAt()));
    }
}
