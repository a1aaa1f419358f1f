package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModule.Change;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the modules to reload on each node, and finds obstacles and differences between nodes. */
final class ModuleSelection {
    /** The most entries that a message lists. */
    private static final int SHOWN = 10;

    private final String cluster;
    private final String noun;
    private final List<String> names;
    private final boolean offered;
    private final SortedMap<String, ObservedModules> seen;

    /** Selects from the reports of all agents. {@code noun} is the product's word for a module. */
    ModuleSelection(String cluster, String noun, ReloadPlanner.Choice choice) {
        this.cluster = cluster;
        this.noun = noun;
        this.names = choice.names();
        this.offered = choice.offered().isPresent();
        this.seen = choice.seen();
    }

    /** A module on a node. */
    private record NodeModule(String node, ObservedModule module) {}

    /** Why the reload is refused; empty if it may proceed. */
    Optional<Refused> refused() {
        return unchecked()
                .or(this::unknown)
                .or(this::broken)
                .or(this::structural)
                .or(this::nothingToLoad);
    }

    SortedMap<String, List<Reload.Change>> changes() {
        SortedMap<String, List<Reload.Change>> all = new TreeMap<>();
        chosen().forEach(p -> all.computeIfAbsent(p.node(), n -> new ArrayList<>())
                .add(new Reload.Change(
                        p.module().name(), p.module().loaded(), p.module().wanted())));
        return all;
    }

    /**
     * The requested modules that would change; with an archive, only those it contains. A file that differs from the offered one is
     * replaced even if the node already runs the offered code, because the next restart would otherwise revert the module.
     */
    private Stream<NodeModule> chosen() {
        return asked().filter(p -> p.module().change() != Change.NONE
                || (offered && !p.module().offered().equals(p.module().installed())));
    }

    private Stream<NodeModule> asked() {
        return seen.entrySet().stream()
                .flatMap(e -> e.getValue().modules().stream().map(m -> new NodeModule(e.getKey(), m)))
                .filter(p -> names.isEmpty() || names.contains(p.module().name()))
                .filter(p -> !offered || !p.module().offered().isEmpty());
    }

    /** An incomplete list does not show that a node has nothing to load. */
    private Optional<Refused> unchecked() {
        return incomplete()
                .filter(e -> chosen().noneMatch(p -> p.node().equals(e.getKey())))
                .findFirst()
                .map(e -> new Refused(
                        RefusalCode.QUERY_FAILED,
                        describeIncomplete(e) + "; fix that, or select the " + noun + "s with --modules"));
    }

    private Stream<Map.Entry<String, ObservedModules>> incomplete() {
        return seen.entrySet().stream()
                .filter(e -> !e.getValue().problems().isEmpty())
                .filter(e -> names.isEmpty()
                        || names.stream().anyMatch(n -> e.getValue().module(n).isEmpty()));
    }

    private String describeIncomplete(Map.Entry<String, ObservedModules> node) {
        return "the list of " + noun + "s of " + node.getKey() + " is incomplete: "
                + String.join("; ", node.getValue().problems());
    }

    private Optional<Refused> unknown() {
        List<String> unknown = names.stream()
                .filter(n -> asked().noneMatch(p -> p.module().name().equals(n)))
                .toList();
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refused(
                        RefusalCode.UNKNOWN_MODULE,
                        (offered ? "the uploaded files contain no " : "no node of " + cluster + " has a ") + noun
                                + " "
                                + String.join(", ", unknown) + "; 'rota nodes modules " + cluster
                                + "' lists the installed ones"));
    }

    private Optional<Refused> broken() {
        return first(Change.BROKEN)
                .map(p -> new Refused(
                        RefusalCode.MODULE_BROKEN,
                        noun + " " + p.module().name() + " cannot be loaded on " + p.node() + ": "
                                + p.module().detail() + "; no node was changed. "
                                + (offered
                                        ? "Upload a complete file with --from, named after the module, and any new module that it calls"
                                        : "Replace it with a complete file, then plan again")));
    }

    private Optional<Refused> structural() {
        Optional<NodeModule> first = first(Change.STRUCTURE);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        List<String> structural = names(Change.STRUCTURE);
        List<String> others = chosen().map(p -> p.module().name())
                .filter(n -> !structural.contains(n))
                .distinct()
                .sorted()
                .toList();
        String restart = offered
                ? "Install the file on every node, with the product's own tools or in a release, then run 'rota restart "
                        + cluster + "'"
                : "Run 'rota restart " + cluster + "' to load it in a rolling restart";
        return Optional.of(new Refused(
                RefusalCode.STRUCTURAL_CHANGE,
                noun + " " + first.get().module().name() + " cannot be loaded while "
                        + first.get().node()
                        + " runs: " + first.get().module().detail()
                        + (structural.size() > 1
                                ? " (the same applies to " + shown(structural.subList(1, structural.size())) + ")"
                                : "")
                        + ". " + restart
                        + (others.isEmpty()
                                ? ""
                                : "; the others can be loaded: --modules " + String.join(",", others))));
    }

    private Optional<Refused> nothingToLoad() {
        if (chosen().findAny().isPresent()) {
            return Optional.empty();
        }
        if (offered && asked().findAny().isEmpty()) {
            return Optional.of(new Refused(
                    RefusalCode.UNKNOWN_MODULE,
                    "the uploaded files contain no " + noun + " of " + cluster + "'s product"));
        }
        String details = names.isEmpty()
                ? ""
                : asked().filter(p -> !p.module().detail().isEmpty())
                        .limit(SHOWN)
                        .map(p -> "; " + p.module().name() + " on " + p.node() + ": "
                                + p.module().detail())
                        .collect(Collectors.joining());
        return Optional.of(new Refused(
                RefusalCode.NOTHING_CHANGED,
                "every node of " + cluster + " runs "
                        + (names.isEmpty() ? "its " + noun + "s" : String.join(", ", names))
                        + " as " + (offered ? "uploaded" : "installed")
                        + ": there is nothing newer to load" + details + mixedVersions()));
    }

    /** Describes nodes that differ although each runs its installed files, as after a rollout that was aborted halfway. */
    private String mixedVersions() {
        return asked().map(p -> p.module().name())
                .distinct()
                .sorted()
                .flatMap(
                        name -> differingDigests(name, ObservedModule::loaded).map(s -> name + " (" + s + ")").stream())
                .limit(SHOWN)
                .reduce((a, b) -> a + "; " + b)
                .map(s ->
                        ". But the nodes run different versions of " + s + "; --from loads the same files on all nodes")
                .orElse("");
    }

    private Optional<NodeModule> first(Change change) {
        return chosen().filter(p -> p.module().change() == change).findFirst();
    }

    private List<String> names(Change change) {
        return chosen().filter(p -> p.module().change() == change)
                .map(p -> p.module().name())
                .distinct()
                .toList();
    }

    /** The modules whose running code would be gone for good. */
    List<String> irreplaceable() {
        return chosen().map(NodeModule::module)
                .filter(ObservedModule::irreplaceable)
                .map(ObservedModule::name)
                .distinct()
                .toList();
    }

    /** Manual steps for the modules whose changes could not be compared. */
    List<ManualStep> toCompare(int beforeBatch) {
        List<ManualStep> steps = new ArrayList<>();
        for (String name : names(Change.UNKNOWN)) {
            steps.add(new ManualStep(
                    "m" + (steps.size() + 1),
                    beforeBatch,
                    "check that " + noun + " " + name
                            + " is safe to load while the product runs: its changes could not be compared",
                    chosen().filter(p ->
                                    p.module().name().equals(name) && p.module().change() == Change.UNKNOWN)
                            .map(p -> p.node() + ": " + p.module().detail())
                            .toList(),
                    Optional.empty()));
        }
        return steps;
    }

    /** The differences between nodes now, and those that would remain after the reload. */
    List<Reason> differences() {
        List<Reason> all = new ArrayList<>();
        incomplete().forEach(e -> all.add(differs(describeIncomplete(e))));
        for (String name :
                chosen().map(p -> p.module().name()).distinct().sorted().toList()) {
            missing(name).ifPresent(s -> all.add(differs(s)));
            differingDigests(name, ObservedModule::loaded)
                    .ifPresent(s -> all.add(differs("the nodes run different versions of " + name + ": " + s)));
            differingDigests(name, ObservedModule::wanted)
                    .ifPresent(s -> all.add(differs("the nodes will run different versions of " + name
                            + ", since their files differ: " + s + "; --from loads the same files on all nodes")));
        }
        return all.size() <= SHOWN ? all : all.subList(0, SHOWN);
    }

    private static Reason differs(String sentence) {
        return new Reason(Reason.Code.MODULES_DIFFER, sentence, false);
    }

    private Optional<String> missing(String name) {
        List<String> without = seen.entrySet().stream()
                .filter(e -> e.getValue()
                        .module(name)
                        .filter(m -> !m.wanted().isEmpty())
                        .isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        return without.isEmpty()
                ? Optional.empty()
                : Optional.of(String.join(", ", without) + (without.size() == 1 ? " has" : " have") + " no " + noun
                        + " " + name + " and will not get it");
    }

    /** Lists the nodes by digest if their digests differ. Nodes without a digest are ignored. */
    private Optional<String> differingDigests(String name, Function<ObservedModule, String> digest) {
        SortedMap<String, String> byNode = new TreeMap<>();
        seen.forEach((node, list) -> list.module(name).map(digest).ifPresent(d -> byNode.put(node, d)));
        return Optional.of(ModuleDigests.of(byNode))
                .filter(ModuleDigests::differ)
                .map(ModuleDigests::text);
    }

    private static String shown(List<String> all) {
        return String.join(", ", all.subList(0, Math.min(SHOWN, all.size())))
                + (all.size() > SHOWN ? " and " + (all.size() - SHOWN) + " more" : "");
    }
}
