package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.PathFinder;
import dev.rota.coordinator.plan.path.PathResult;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The versions of a cluster whose nodes were upgraded manually, and the upgrades that lead to one version. */
public record VersionSpread(
        String cluster, Recipe recipe, SortedMap<String, Version> nodes, Collection<Release> releases) {
    /** Whether an upgrade moves nodes towards the newest version. A release on the way could never be finalized. */
    boolean narrows(Version from, Version to) {
        return from.compareTo(to) < 0
                && (to.equals(newest())
                        || (to.compareTo(newest()) < 0 && !recipe.phases().containsKey(Phase.FINALIZE)));
    }

    Version newest() {
        return Collections.max(nodes.values());
    }

    PathResult path(Version from, Version to, boolean allowDowngrade) {
        return PathFinder.find(recipe, from, to, catalogue(false), catalogue(true), allowDowngrade);
    }

    private List<Version> catalogue(boolean withdrawn) {
        return releases.stream()
                .filter(r -> r.withdrawn().isPresent() == withdrawn)
                .map(Release::version)
                .toList();
    }

    /** The next step for the nodes with the oldest version. There must be at least two versions. */
    public String advice() {
        Version oldest = Collections.min(nodes.values());
        String behind =
                nodes.keySet().stream().filter(n -> oldest.equals(nodes.get(n))).collect(Collectors.joining(","));
        if (path(oldest, newest(), false) instanceof PathResult.Found found) {
            Hop next = found.hops().get(0);
            String command = "first run 'rota upgrade " + cluster + " --to " + next.to();
            String otherOptions = "', adding the options that you need, such as a window or turn commands";
            boolean separately = recipe.clustering().clustered()
                    ? recipe.upgrades().procedure().soft(next.change(), false)
                    : !recipe.clustering().dataShared();
            if (separately && narrows(oldest, next.to())) {
                return command + " --nodes " + behind + otherOptions;
            } else if (found.hops().size() == 1 && next.migrations().isEmpty()) {
                return command + " --mode full-stop" + otherOptions;
            }
        }
        return "first upgrade " + behind + " to " + newest() + " with the product's own procedure";
    }
}
