package dev.rota.coordinator.domain.catalogue;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.Inventory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.pcollections.TreePMap;

/**
 * The vetoes that neither the catalogue nor the rollouts show, and the observed releases of each cluster. Immutable.
 *
 * @param vetoes oldest first
 */
public record ReleaseRecords(List<ReleaseVeto> vetoes, SortedMap<String, ObservedReleases> clusters) {
    public static final ReleaseRecords NONE = new ReleaseRecords(List.of(), Collections.emptySortedMap());

    public List<ReleaseVeto> vetoes(String product, String cluster) {
        return vetoes.stream().filter(v -> v.concerns(product, cluster)).toList();
    }

    /** Replaces an earlier veto on the release for the same cluster. */
    public ReleaseRecords with(ReleaseVeto veto) {
        List<ReleaseVeto> all = new ArrayList<>(lifted(veto.product(), veto.cluster(), veto.version()).vetoes);
        all.add(veto);
        return new ReleaseRecords(List.copyOf(all), clusters);
    }

    public ReleaseRecords with(String cluster, ObservedReleases observed) {
        return new ReleaseRecords(vetoes, TreePMap.fromSortedMap(clusters).plus(cluster, observed));
    }

    public ReleaseRecords lifted(String product, String cluster, Version version) {
        return new ReleaseRecords(
                vetoes.stream()
                        .filter(v ->
                                !v.concerns(product, cluster) || !v.version().equals(version))
                        .toList(),
                clusters);
    }

    /** Forgets the other clusters. */
    public ReleaseRecords only(Predicate<String> known) {
        return new ReleaseRecords(
                vetoes.stream()
                        .filter(v -> v.cluster().isEmpty() || known.test(v.cluster()))
                        .toList(),
                TreePMap.fromSortedMap(clusters)
                        .minusAll(clusters.keySet().stream()
                                .filter(known.negate())
                                .toList()));
    }

    public ObservedReleases of(Inventory.Cluster cluster) {
        ObservedReleases stored = clusters.get(cluster.name());
        return stored != null && stored.product().equals(cluster.recipe())
                ? stored
                : new ObservedReleases(cluster.recipe(), Map.of(), Map.of(), Map.of());
    }

    /** Whether a source that had this release's file now has another. */
    public boolean replaced(Release release) {
        return clusters.values().stream()
                .flatMap(c -> c.file(release).stream())
                .anyMatch(ObservedReleases.SourceFile::replaced);
    }
}
