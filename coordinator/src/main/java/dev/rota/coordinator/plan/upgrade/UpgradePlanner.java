package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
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
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Plans an upgrade. Returns a plan or an actionable refusal. */
public final class UpgradePlanner {
    /** A longer path is too much to review, or to run in one night. */
    static final int MAX_HOPS = 30;

    private final PlanInputs in;
    private final Version to;
    private final UpgradeData data;
    private final VersionSpread spread;
    /** The nodes that do not run the target yet. */
    private final List<Inventory.Node> behind;
    /** Those of them that are selected. */
    private final List<Inventory.Node> todo;

    private UpgradePlanner(PlanInputs in, PlanRequest request, Version to) {
        this.in = in;
        this.to = to;
        this.data = new UpgradeData(in);
        SortedMap<String, Version> byNode = new TreeMap<>();
        in.cluster().nodes().forEach(n -> byNode.put(n.name(), data.version(n)));
        this.spread = new VersionSpread(in.cluster().name(), in.recipe(), byNode, in.releases());
        this.behind = in.cluster().nodes().stream()
                .filter(n -> !data.version(n).equals(to))
                .toList();
        this.todo = behind.stream()
                .filter(n -> request.options().selection().includes(n.name()))
                .toList();
    }

    /** Makes the plan that takes a cluster to the target release, or says why there can be none. */
    public static PlanResult plan(
            PlanInputs in,
            PlanRequest request,
            OperationRequest.Upgrade upgrade,
            Rehearsals rehearsals,
            List<HopFailure> failures) {
        Optional<Refused> invalid = in.notReady(request.options().selection())
                .or(() -> MonitoringPlanner.refused(in, request))
                .or(() -> unavailable(in, upgrade))
                .or(() -> mistyped(in, upgrade));
        if (invalid.isPresent()) {
            return invalid.get();
        }
        Version to = in.release(upgrade.to()).orElseThrow().version();
        return new UpgradePlanner(in, request, to).planPath(request, upgrade, rehearsals, failures);
    }

    private PlanResult planPath(
            PlanRequest request, OperationRequest.Upgrade upgrade, Rehearsals rehearsals, List<HopFailure> failures) {
        Optional<Refused> cannotBegin = nothingToDo().or(this::tooManyVersions);
        if (cannotBegin.isPresent()) {
            return cannotBegin.get();
        }
        PathResult path = spread.path(sources().first(), to, upgrade.allowDowngrade());
        if (path instanceof PathResult.Refused refused) {
            return new Refused(refused.code(), refused.sentence())
                    .lacking(refused.instead().stream().findFirst().orElse(""));
        }
        List<Hop> hops = ((PathResult.Found) path)
                .hops().stream()
                        .map(h -> new Hop(
                                in.spelling(h.from()), in.spelling(h.to()), h.change(), h.skipped(), h.migrations()))
                        .toList();
        Optional<Refused> tooLong = tooManyHops(hops);
        if (tooLong.isPresent()) {
            return tooLong.get();
        }
        PlanResult result = new HopPlanner(in, request, upgrade, todo, isPartial(), rehearsals, failures).plan(hops);
        if (!(result instanceof PlanResult.Planned planned)) {
            return result;
        }
        Optional<Refused> unsafe = unsafeMix(planned.plan(), hops.get(0));
        return unsafe.isPresent()
                ? unsafe.get()
                : new PlanResult.Planned(RehearsedDurations.estimated(rehearsals, planned.plan(), in.measured()));
    }

    /** The versions that the selected nodes come from. */
    private SortedSet<Version> sources() {
        return todo.stream().map(data::version).collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isPartial() {
        return todo.size() < behind.size() || !in.absent().isEmpty();
    }

    private Optional<Refused> nothingToDo() {
        if (!todo.isEmpty()) {
            return Optional.empty();
        }
        String cluster = in.cluster().name();
        String advice = in.unanswering().isEmpty()
                ? ""
                : "; to start the stopped ones, run 'rota restart " + cluster + " --nodes "
                        + String.join(",", in.unanswering()) + "'";
        return refusal(
                RefusalCode.ALREADY_THERE,
                "every " + (isPartial() ? "selected " : "") + "node of " + cluster + " already runs " + to + advice);
    }

    private Optional<Refused> tooManyVersions() {
        Version from = sources().first();
        boolean severalSources = behind.stream().anyMatch(n -> !data.version(n).equals(from));
        if (severalSources && !sources().stream().allMatch(v -> spread.narrows(v, to))) {
            return mixed();
        }
        return data.thirdVersion(from, to).map(why -> new Refused(RefusalCode.MIXED_VERSIONS, why));
    }

    private Optional<Refused> tooManyHops(List<Hop> hops) {
        if (hops.size() <= 1) {
            return Optional.empty();
        }
        Version from = sources().first();
        Version via = hops.get(0).to();
        if (hops.size() > MAX_HOPS) {
            return refusal(
                    RefusalCode.PATH_FORBIDDEN,
                    "the path from " + from + " to " + to + " has " + hops.size() + " hops, and the limit is "
                            + MAX_HOPS + "; plan the first part with --to "
                            + hops.get(MAX_HOPS - 1).to());
        }
        if (isPartial()) {
            return refusal(
                    RefusalCode.SELECTION,
                    "the path to " + to + " leads via " + via
                            + ", and no node may stay more than one hop behind; plan --to " + via + " first");
        }
        if (todo.size() < in.cluster().nodes().size()) {
            return refusal(
                    RefusalCode.MIXED_VERSIONS,
                    "some nodes already run " + to + ", and the others must upgrade from " + from + " via " + via + "; "
                            + spread.advice());
        }
        return Optional.empty();
    }

    /** Checks the mixes of versions that depend on the plan's modes. */
    private Optional<Refused> unsafeMix(Plan plan, Hop first) {
        Optional<Inventory.Node> between = todo.stream()
                .filter(n -> !in.unanswering().contains(n.name())
                        && !in.version(n).equals(data.version(n))
                        && !in.version(n).equals(first.to()))
                .findFirst();
        if (between.isPresent() && plan.hops().get(0).mode() == Mode.SOFT) {
            return refusal(
                    RefusalCode.MIXED_VERSIONS,
                    between.get().name() + " runs " + in.version(between.get()) + " on the data of "
                            + sources().first() + ", so a soft upgrade to " + to + " would mix three versions");
        }
        // The rollback of a soft turn, and the choice of scripts and SQL, assume one source release.
        boolean needsOneSource = plan.hops().stream()
                .anyMatch(hop -> hop.mode() == Mode.SOFT || !hop.migrations().isEmpty() || plan.runsSql(hop));
        return needsOneSource && sources().size() > 1 ? mixed() : Optional.empty();
    }

    private static Optional<Refused> unavailable(PlanInputs in, OperationRequest.Upgrade upgrade) {
        String product = in.recipe().name();
        Release target = in.release(upgrade.to()).orElse(null);
        if (target == null) {
            return refusal(RefusalCode.NO_RELEASE, "there is no release " + upgrade.to() + " of " + product);
        }
        return target.withdrawn()
                .map(how -> new Refused(
                        RefusalCode.RELEASE_WITHDRAWN,
                        product + " " + target.version() + " was withdrawn: " + how.reason()));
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

    private Optional<Refused> mixed() {
        return refusal(
                RefusalCode.MIXED_VERSIONS,
                "the nodes run " + new TreeSet<>(spread.nodes().values())
                        + ", and a cluster may run at most two versions; " + spread.advice());
    }

    private static Optional<Refused> refusal(RefusalCode code, String sentence) {
        return Optional.of(new Refused(code, sentence));
    }
}
