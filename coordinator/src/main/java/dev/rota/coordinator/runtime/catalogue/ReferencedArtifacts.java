package dev.rota.coordinator.runtime.catalogue;

import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.LoadedModules;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the artifacts that the committed state refers to and every coordinator must keep. */
public final class ReferencedArtifacts {
    private ReferencedArtifacts() {}

    /** The referenced artifacts, by digest. */
    public static SortedMap<String, StoredArtifact> by(CoordinatorState s) {
        SortedMap<String, StoredArtifact> all = new TreeMap<>();
        s.releases().values().forEach(r -> add(all, r.artifact()));
        s.notes()
                .values()
                .forEach(notes ->
                        notes.forEach(n -> all.put(n.sha256(), new StoredArtifact(n.sha256(), n.sizeBytes()))));
        s.rollouts().values().stream()
                .filter(r -> !r.status().ended() && !r.plan().operation().onlyCompensates())
                .flatMap(r -> r.plan().hops().stream())
                .map(PlannedHop::artifact)
                .filter(a -> !a.fileName().isEmpty())
                .forEach(a -> add(all, a));
        modules(s).forEach(a -> add(all, a));
        return all;
    }

    /** Archives of modules that a plan may still need, or a rollout that has not ended, has not reached all nodes or is in force. */
    static Stream<Release.ArtifactRef> modules(CoordinatorState s) {
        Set<String> open = s.rollouts().values().stream()
                .map(RolloutState::plan)
                .filter(p -> p.reload().flatMap(Reload::artifact).isPresent())
                .map(Plan::cluster)
                .distinct()
                .flatMap(cluster -> Stream.concat(
                        ReloadHistory.of(s, cluster).open().stream(), LoadedModules.of(s, cluster).needed().stream()))
                .collect(Collectors.toSet());
        Set<String> over = s.rollouts().values().stream()
                .filter(r -> r.status().ended() && !open.contains(r.id()))
                .map(r -> r.plan().id())
                .collect(Collectors.toSet());
        return Stream.concat(
                        s.plans().values().stream(),
                        s.rollouts().values().stream().map(RolloutState::plan))
                .filter(p -> !over.contains(p.id()))
                .flatMap(p -> p.reload().flatMap(Reload::artifact).stream());
    }

    private static void add(SortedMap<String, StoredArtifact> all, Release.ArtifactRef artifact) {
        all.put(artifact.sha256(), new StoredArtifact(artifact.sha256(), artifact.sizeBytes()));
    }
}
