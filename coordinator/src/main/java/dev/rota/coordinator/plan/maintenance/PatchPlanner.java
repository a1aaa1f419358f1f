package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Patch.Reboot;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans operating system updates as a restart that installs packages while the product is stopped and reboots the host
 * if needed. Returns a plan or an actionable refusal.
 */
public final class PatchPlanner {

    /** The pseudo-package that agents list if an earlier update still needs a reboot. */
    private static final String PENDING = "reboot";

    /** The recipe's marker for a security update. */
    private static final String SECURITY = "security";

    /** Bounds a host's packages: they must be readable in a plan and fit into one message to the agent. */
    private static final int MAX_PACKAGES = 2_000;

    /** apt's warnings about its configuration. Earlier revisions of the recipe also report a failed fetch as a warning. */
    private static final String HARMLESS =
            "W: (?!Failed to fetch|Some index files|An error occurred during the signature).*";

    private static final String REBOOT_UNKNOWN = "cannot check whether a reboot is needed";

    /** The origin that the recipe gives a package whose installation was interrupted. */
    private static final String UNFINISHED = "dpkg";

    private final PlanInputs in;
    private final OperationRequest.Patch choice;
    private final SortedMap<String, ObservedModules> seen;
    /** The nodes that each warning concerns. */
    private final SortedMap<String, List<String>> warnings = new TreeMap<>();

    private PatchPlanner(
            PlanInputs in,
            OperationRequest.Patch choice,
            SortedMap<String, ObservedModules> listed,
            SharedHosts hosts) {
        this.in = in;
        this.choice = choice;
        this.seen = new TreeMap<>();
        listed.forEach((node, list) -> {
            Map<String, PlanInputs> products = new TreeMap<>(hosts.on(node));
            products.put(node, in);
            seen.put(node, list);
            products.forEach((owner, cluster) -> {
                ProductPackages product = new ProductPackages(cluster);
                seen.computeIfPresent(node, (name, left) -> product.keptBack(owner, left));
                list.modules()
                        .forEach(update -> product.reason(owner, update)
                                .ifPresent(why -> warn(update.name() + " is " + why, node)));
            });
            for (ObservedModule update : list.modules()) {
                if (update.owner().equals(UNFINISHED) && isUpdate(update)) {
                    warn(
                            "dpkg was interrupted while installing " + update.name()
                                    + "; that is completed in the node's turn",
                            node);
                }
            }
        });
    }

    private void warn(String warning, String node) {
        warnings.computeIfAbsent(warning, w -> new ArrayList<>()).add(node);
    }

    private void warnOfReboot(String node, SharedHosts hosts) {
        Set<String> recipes = Stream.concat(Stream.of(in), hosts.on(node).values().stream())
                .map(cluster -> cluster.recipe().name())
                .collect(Collectors.toSet());
        Optional.ofNullable(in.observations().get(node))
                .ifPresent(o -> RebootRisks.of(o, recipes).forEach(warning -> warn(warning, node)));
    }

    /**
     * Plans the patch.
     *
     * @param system the recipe of the operating system
     * @param seen the packages that could be updated, by node; a node without an answer is missing
     */
    public static PlanResult plan(
            PlanInputs in,
            PlanRequest request,
            Recipe system,
            OperationRequest.Patch choice,
            SortedMap<String, ObservedModules> seen,
            SharedHosts hosts) {
        PatchPlanner planner = new PatchPlanner(in, choice, seen, hosts);
        NodeSelection selection = request.options().selection();
        List<Inventory.Node> candidates = hosts.onePerHost(in.selected(selection));
        Optional<Refused> refused = ReloadPlanBuilder.unlisted(
                        candidates, seen, "packages", "which packages it could update")
                .or(planner::tooMany);
        if (refused.isPresent()) {
            return refused.get();
        }
        Patch patch = new Patch(planner.packages(), choice.reboot(), choice.securityOnly(), system.digest());
        List<Inventory.Node> nodes = planner.nodes(patch, candidates);
        Optional<Refused> unchecked = planner.unchecked(nodes).or(() -> hosts.refusal(in, selection, nodes));
        if (unchecked.isPresent()) {
            return unchecked.get();
        }
        if (choice.reboot() != Reboot.NEVER) {
            nodes.forEach(n -> planner.warnOfReboot(n.name(), hosts));
        }
        List<Neighbour> neighbours = hosts.neighbours(nodes);
        Optional<Refused> unavailable =
                hosts.unavailable(neighbours, request.options().mode().equals(Optional.of(Mode.FULL_STOP)));
        if (unavailable.isPresent()) {
            return unavailable.get();
        }
        return nodes.isEmpty()
                ? planner.upToDate()
                : RestartPlanner.plan(
                        in,
                        request,
                        new RestartPlanner.Patching(
                                hosts.extended(merged(in.recipe(), system), nodes),
                                nodes,
                                neighbours,
                                patch,
                                planner.listingProblems(),
                                planner.unsuspendedUpdaters(),
                                Stream.concat(
                                                planner.warnings.entrySet().stream()
                                                        .map(w -> NameLists.text(w.getValue()) + ": " + w.getKey()),
                                                hosts.objections(neighbours).stream())
                                        .toList()));
    }

    /** The product's recipe, with the patch phases taken from the operating system's recipe. */
    public static Recipe merged(Recipe product, Recipe system) {
        Map<Phase, PhaseSpec> phases = new EnumMap<>(Phase.class);
        phases.putAll(product.phases());
        Patch.PHASES.forEach(phase -> Optional.ofNullable(system.phases().get(phase))
                .ifPresentOrElse(spec -> phases.put(phase, spec), () -> phases.remove(phase)));
        return product.with(Collections.unmodifiableMap(phases));
    }

    private Optional<Refused> tooMany() {
        return seen.entrySet().stream()
                .filter(e -> e.getValue().modules().size() >= MAX_PACKAGES)
                .findFirst()
                .map(
                        e -> new Refused(
                                RefusalCode.TOO_MANY_PACKAGES,
                                e.getKey() + " has " + MAX_PACKAGES
                                        + " or more packages to update: that amounts to an operating system upgrade, which Rota does not install"));
    }

    private SortedMap<String, List<Reload.Change>> packages() {
        SortedMap<String, List<Reload.Change>> all = new TreeMap<>();
        seen.forEach((node, list) -> {
            List<Reload.Change> changes = new ArrayList<>();
            list.modules().stream()
                    .filter(PatchPlanner::isUpdate)
                    .filter(m -> !choice.securityOnly() || m.detail().equals(SECURITY))
                    .forEach(m -> changes.add(new Reload.Change(m.name(), m.loaded(), m.installed())));
            if (!changes.isEmpty()) {
                all.put(node, changes);
            }
        });
        return all;
    }

    private static boolean isUpdate(ObservedModule listed) {
        return listed.change() == ObservedModule.Change.CODE && !listed.name().equals(PENDING);
    }

    /** The selected nodes that have packages to install or need a reboot. */
    private List<Inventory.Node> nodes(Patch patch, List<Inventory.Node> candidates) {
        return candidates.stream()
                .filter(n -> patch.packages().containsKey(n.name())
                        || choice.reboot() == Reboot.ALWAYS
                        || (choice.reboot() == Reboot.WHEN_NEEDED && pending(n.name())))
                .toList();
    }

    /** A node may be left out of the plan only if its queries succeeded. */
    private Optional<Refused> unchecked(List<Inventory.Node> planned) {
        for (Map.Entry<String, ObservedModules> node : seen.entrySet()) {
            List<String> failures = node.getValue().problems().stream()
                    .filter(p -> !p.matches(HARMLESS))
                    .filter(p -> choice.reboot() == Reboot.WHEN_NEEDED || !p.startsWith(REBOOT_UNKNOWN))
                    .toList();
            if (!failures.isEmpty() && planned.stream().noneMatch(n -> n.name().equals(node.getKey()))) {
                return Optional.of(new Refused(
                        RefusalCode.QUERY_FAILED,
                        "cannot check whether " + node.getKey() + " is up to date: " + String.join("; ", failures)
                                + "; fix that, then plan again"));
            }
        }
        return Optional.empty();
    }

    private boolean pending(String node) {
        return Optional.ofNullable(seen.get(node))
                .flatMap(s -> s.module(PENDING))
                .isPresent();
    }

    private List<Reason> listingProblems() {
        return seen.entrySet().stream()
                .flatMap(e -> e.getValue().problems().stream().map(p -> e.getKey() + ": " + p))
                .map(sentence -> new Reason(Reason.Code.PACKAGES_UNSURE, sentence, false))
                .toList();
    }

    /** Other package updaters that could run during the patch and that the agents cannot suspend. */
    private List<String> unsuspendedUpdaters() {
        return seen.entrySet().stream()
                .flatMap(e -> e.getValue().modules().stream()
                        .filter(m -> m.change() == ObservedModule.Change.UNKNOWN)
                        .map(m -> e.getKey() + ": " + m.detail()))
                .toList();
    }

    private Refused upToDate() {
        List<String> held = seen.entrySet().stream()
                .flatMap(e -> e.getValue().modules().stream()
                        .filter(m -> m.change() == ObservedModule.Change.NONE)
                        .map(m -> m.name() + " of " + e.getKey() + " is " + m.detail()))
                .limit(3)
                .toList();
        boolean otherUpdates =
                seen.values().stream().flatMap(list -> list.modules().stream()).anyMatch(PatchPlanner::isUpdate);
        return new Refused(
                RefusalCode.UP_TO_DATE,
                "no node of " + in.cluster().name() + " has a"
                        + (choice.securityOnly() ? " security update" : "n update") + " to install"
                        + (otherUpdates
                                ? "; there are updates that the repositories do not mark as security fixes"
                                : "")
                        + (held.isEmpty() ? "" : "; " + String.join("; ", held)));
    }
}
