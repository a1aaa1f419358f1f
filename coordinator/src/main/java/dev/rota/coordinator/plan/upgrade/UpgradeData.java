package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives from the data record each node's effective release, and which migrations are still due. */
final class UpgradeData {
    private final PlanInputs in;
    private final DataFit fit;
    private final ClusterData data;

    UpgradeData(PlanInputs in) {
        SortedMap<String, Version> running = new TreeMap<>();
        in.cluster().nodes().stream()
                .filter(n ->
                        Objects.requireNonNull(in.observations().get(n.name())).answers())
                .forEach(n -> running.put(n.name(), in.version(n)));
        this.in = in;
        this.fit = new DataFit(in.recipe());
        this.data = in.data().observed(running);
    }

    /** The release to upgrade a node from. A node whose migration is missing counts as not upgraded, whatever it has installed. */
    Version version(Inventory.Node n) {
        Version installed = in.version(n);
        return fit.misfit(data, n.name(), installed)
                .filter(misfit -> misfit.problem() == DataFit.Problem.NOT_MIGRATED
                        || misfit.problem() == DataFit.Problem.UNFINISHED)
                .map(DataFit.Misfit::state)
                .map(state ->
                        state.unfinished().map(DataState.Unfinished::source).orElse(state.version()))
                .filter(version -> version.compareTo(installed) < 0)
                .map(in::spelling)
                .orElse(installed);
    }

    /** The nodes whose turns must not migrate, because their store already has the hop's format. */
    Set<String> migrated(Hop hop) {
        boolean upward = hop.to().compareTo(hop.from()) > 0;
        return in.cluster().nodeNames().stream()
                .filter(node -> fit.migrated(data, node)
                        .filter(s ->
                                s.migratedTo(hop.to()) && (upward || s.version().equals(hop.to())))
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** Whether an earlier attempt at the upgrade has backed the node up. */
    boolean backedUp(String node, Version release) {
        return data.backups().stream()
                        .anyMatch(b -> b.node().equals(node) && b.release().equals(release) && data.needs(b.rollout()))
                && data.installed().values().stream().anyMatch(v -> v.compareTo(release) > 0);
    }

    /** An absent node that is known to have a third version. The others may move towards a newer one, as in {@link VersionSpread}. */
    Optional<String> thirdVersion(Version from, Version to) {
        boolean catchesUp = to.compareTo(from) > 0 && !fit.finalizes();
        return in.absent().stream()
                .flatMap(node -> Optional.ofNullable(in.recorded().get(node))
                        .or(() -> Optional.ofNullable(data.installed().get(node)))
                        .filter(v -> !v.equals(from) && !v.equals(to) && !(catchesUp && v.compareTo(to) > 0))
                        .map(v -> "the excluded node " + node + " has " + v
                                + ", and a cluster may have at most two versions; "
                                + (v.compareTo(from) < 0
                                        ? "bring it to " + from + " first, or, if"
                                        : "its data may not fit an older release. If")
                                + " it is gone for good, run 'rota nodes remove " + node + "'")
                        .stream())
                .findFirst();
    }
}
