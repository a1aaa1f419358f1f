package dev.rota.coordinator.service.rights;

import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.Scope;
import dev.rota.wire.operator.v1.Status;
import java.util.List;
import java.util.function.Predicate;

/** Removes other clusters from the responses that describe the whole installation. */
public record ResponseFilter(ClusterRights rights) {
    public Status status(Status all) {
        return all.toBuilder()
                .clearClusters()
                .addAllClusters(only(
                        all.getClustersList(),
                        c -> rights.has(c.getName())
                                && (c.getActiveRollout().isEmpty() || rights.seesRollout(c.getActiveRollout()))))
                .clearReleases()
                .addAllReleases(only(all.getReleasesList(), r -> rights.has(r.getCluster())))
                .clearRuns()
                .addAllRuns(only(all.getRunsList(), run -> rights.seesRun(run.getId())))
                .clearFreezes()
                .addAllFreezes(freezes(all.getFreezesList()))
                .build();
    }

    public Calendar calendar(Calendar all) {
        return all.toBuilder()
                .clearFreezes()
                .addAllFreezes(freezes(all.getFreezesList()))
                .clearWindows()
                .addAllWindows(all.getWindowsList().stream()
                        .filter(w -> rights.isAffected(w.getScope().getClustersList()))
                        .map(w -> rights.hasAll(w.getScope().getClustersList())
                                ? w
                                : w.toBuilder()
                                        .setScope(own(w.getScope()))
                                        .setReadOnly(true)
                                        .build())
                        .toList())
                .build();
    }

    private List<Freeze> freezes(List<Freeze> all) {
        return all.stream()
                .filter(f -> rights.isAffected(f.getScope().getClustersList()))
                .map(f -> rights.hasAll(f.getScope().getClustersList())
                        ? f
                        : f.toBuilder()
                                .setScope(own(f.getScope()))
                                .setReadOnly(true)
                                .build())
                .toList();
    }

    private Scope own(Scope scope) {
        return scope.toBuilder()
                .clearClusters()
                .addAllClusters(only(scope.getClustersList(), rights::has))
                .build();
    }

    private static <T> List<T> only(List<T> all, Predicate<T> kept) {
        return all.stream().filter(kept).toList();
    }
}
