package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.RefusalCode;
import dev.rota.contract.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.plan.MonitoringPlanner;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.path.Hop;
import dev.rota.coordinator.plan.path.PathResult;
import dev.rota.coordinator.plan.rehearsal.RehearsedDurations;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plans an upgrade. Returns a plan or an actionable refusal. */
public final class UpgradePlanner {
    /** A longer path is too much to review, or to run in one night. */
    static final int MAX_HOPS = 30;

    private UpgradePlanner() {}

    /** Makes the plan that takes a cluster to the target release, or says why there can be none. */
    public static PlanResult plan(
            PlanInputs in,
            PlanRequest request,
            OperationRequest.Upgrade upgrade,
            Rehearsals rehearsals,
            List<HopFailure> failures) {
        Optional<Refused> notReady =
                in.notReady(request.options().selection()).or(() -> MonitoringPlanner.refused(in, request));
        if (notReady.isPresent()) {
            return notReady.get();
        }
        Release target = in.release(upgrade.to()).orElse(null);
        if (target == null) {
            return new Refused(
                    RefusalCode.NO_RELEASE,
                    "there is no release " + upgrade.to() + " of " + in.recipe().name());
        }
        Version to = target.version();
        if (target.withdrawn().isPresent()) {
            return new Refused(
                    RefusalCode.RELEASE_WITHDRAWN,
                    in.recipe().name() + " " + to + " was withdrawn: "
                            + target.withdrawn().get().reason());
        }
        Optional<Refused> mistyped = mistyped(in, upgrade);
        if (mistyped.isPresent()) {
            return mistyped.get();
        }
        UpgradeData data = new UpgradeData(in);
        List<Inventory.Node> behind = in.cluster().nodes().stream()
                .filter(n -> !data.version(n).equals(to))
                .toList();
        List<Inventory.Node> todo = behind.stream()
                .filter(n -> request.options().selection().includes(n.name()))
                .toList();
        boolean partial = todo.size() < behind.size() || !in.absent().isEmpty();
        if (todo.isEmpty()) {
            return new Refused(
                    RefusalCode.ALREADY_THERE,
                    "every " + (partial ? "selected " : "") + "node of "
                            + in.cluster().name() + " already runs " + to
                            + (in.unanswering().isEmpty()
                                    ? ""
                                    : "; to start the stopped ones, run 'rota restart "
                                            + in.cluster().name() + " --nodes " + String.join(",", in.unanswering())
                                            + "'"));
        }
        TreeSet<Version> versions = new TreeSet<>();
        todo.forEach(n -> versions.add(data.version(n)));
        Version from = versions.first();
        SortedMap<String, Version> byNode = new TreeMap<>();
        in.cluster().nodes().forEach(n -> byNode.put(n.name(), data.version(n)));
        VersionSpread spread = new VersionSpread(in.cluster().name(), in.recipe(), byNode, in.releases());
        if (behind.stream().anyMatch(n -> !data.version(n).equals(from))
                && !versions.stream().allMatch(v -> spread.narrows(v, to))) {
            return mixed(spread);
        }
        Optional<String> third = data.thirdVersion(from, to);
        if (third.isPresent()) {
            return new Refused(RefusalCode.MIXED_VERSIONS, third.get());
        }
        PathResult path = spread.path(from, to, upgrade.allowDowngrade());
        if (path instanceof PathResult.Refused refused) {
            return new Refused(refused.code(), refused.sentence())
                    .lacking(refused.instead().stream().findFirst().orElse(""));
        }
        List<Hop> hops = ((PathResult.Found) path)
                .hops().stream()
                        .map(h -> new Hop(
                                in.spelling(h.from()), in.spelling(h.to()), h.change(), h.skipped(), h.migrations()))
                        .toList();
        if (hops.size() > MAX_HOPS) {
            return new Refused(
                    RefusalCode.PATH_FORBIDDEN,
                    "the path from " + from + " to " + to + " has " + hops.size() + " hops, and the limit is "
                            + MAX_HOPS + "; plan the first part with 'rota plan "
                            + in.cluster().name() + " --to "
                            + hops.get(MAX_HOPS - 1).to() + "'");
        }
        if (hops.size() > 1 && partial) {
            return new Refused(
                    RefusalCode.SELECTION,
                    "the path to " + to + " leads via " + hops.get(0).to()
                            + ", and no node may stay more than one hop behind; plan --to "
                            + hops.get(0).to() + " first");
        }
        if (hops.size() > 1 && todo.size() < in.cluster().nodes().size()) {
            return new Refused(
                    RefusalCode.MIXED_VERSIONS,
                    "some nodes already run " + to + ", and the others must upgrade from " + from + " via "
                            + hops.get(0).to()
                            + "; " + spread.advice());
        }
        PlanResult result = new HopPlanner(in, request, upgrade, todo, partial, rehearsals, failures).plan(hops);
        Optional<Inventory.Node> between = todo.stream()
                .filter(n -> !in.unanswering().contains(n.name())
                        && !in.version(n).equals(data.version(n))
                        && !in.version(n).equals(hops.get(0).to()))
                .findFirst();
        if (between.isPresent()
                && result instanceof PlanResult.Planned planned
                && planned.plan().hops().get(0).mode() == Mode.SOFT) {
            return new Refused(
                    RefusalCode.MIXED_VERSIONS,
                    between.get().name() + " runs " + in.version(between.get()) + " on the data of " + from
                            + ", so a soft upgrade to " + to + " would mix three versions");
        }
        // The rollback of a soft turn, and the choice of scripts and SQL, assume one source release.
        if (versions.size() > 1
                && result instanceof PlanResult.Planned planned
                && planned.plan().hops().stream()
                        .anyMatch(hop -> hop.mode() == Mode.SOFT
                                || !hop.migrations().isEmpty()
                                || planned.plan().runsSql(hop))) {
            return mixed(spread);
        }
        return result instanceof PlanResult.Planned planned
                ? new PlanResult.Planned(RehearsedDurations.estimated(rehearsals, planned.plan(), in.measured()))
                : result;
    }

    /** An assumption may name any word in the notes, so only a likely misspelling of one of the recipe's conditions is refused. */
    private static Optional<Refused> mistyped(PlanInputs in, OperationRequest.Upgrade request) {
        return request.assume().keySet().stream()
                .flatMap(key -> in.recipe().upgrades().conditionLike(key).stream()
                        .map(near -> new Refused(
                                RefusalCode.ASSUMPTION,
                                "the recipe " + in.recipe().name() + " has no condition '" + key + "'; did you mean '"
                                        + near + "'? Its conditions are "
                                        + String.join(
                                                ", ", in.recipe().upgrades().conditions()))))
                .findFirst();
    }

    private static Refused mixed(VersionSpread spread) {
        return new Refused(
                RefusalCode.MIXED_VERSIONS,
                "the nodes run " + new TreeSet<>(spread.nodes().values())
                        + ", and a cluster may run at most two versions; " + spread.advice());
    }
}
