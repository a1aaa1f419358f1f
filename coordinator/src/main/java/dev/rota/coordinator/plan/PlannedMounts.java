package dev.rota.coordinator.plan;

import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.BackupInventory.Mount;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which Compose mounts a plan's restores replace. The plan's basis records that, and the agents keep to it. */
public final class PlannedMounts {
    private final Plan plan;
    private final SortedMap<String, List<Mount>> mounts = new TreeMap<>();
    private final SortedMap<String, String> projects = new TreeMap<>();
    private final SortedMap<String, Map<String, String>> facts = new TreeMap<>();

    public PlannedMounts(Plan plan, Map<String, NodeObservation> view) {
        this.plan = plan;
        view.forEach((node, seen) -> seen.survey().ifPresent(s -> facts.put(node, s.facts())));
        view.forEach((node, seen) ->
                seen.survey().ifPresent(s -> projects.putAll(ComposeProject.basis(node, s.facts()))));
        view.forEach((node, seen) -> seen.survey()
                .flatMap(Survey::backups)
                .filter(found -> !found.mounts().isEmpty() && mayRestore(node))
                .ifPresent(found -> mounts.put(node, found.mounts())));
    }

    /** The mounts that the plan leaves alone, separated by {@code |}; empty if it does not know the node's mounts. */
    public static Optional<String> spared(Plan plan, String node) {
        return Optional.ofNullable(plan.basis().get(key("spares", node)));
    }

    /** The databases, paths and mounts that a rollback of the plan would not restore. */
    public static List<String> unrestored(Plan plan) {
        return plan.members().stream()
                .map(Plan.Member::node)
                .flatMap(node -> Stream.concat(
                        ComposeProject.unsaved(plan, node).stream(),
                        spared(plan, node).stream().flatMap(names -> Stream.of(names.split("\\|", -1)))))
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    /** The entries that the plan's basis would get from these observations. */
    public SortedMap<String, String> basis() {
        SortedMap<String, String> basis = new TreeMap<>(projects);
        mounts.forEach((node, all) -> all.stream()
                .collect(Collectors.partitioningBy(
                        m -> replaces(node, m), Collectors.mapping(Mount::name, Collectors.joining("|"))))
                .forEach((replaced, names) -> basis.put(key(replaced ? "replaces" : "spares", node), names)));
        return basis;
    }

    /** The plan with these entries and their warnings. The agents warn of shared mounts. */
    Plan recorded(Recipe recipe) {
        boolean allAreData = !recipe.execution()
                .environment()
                .getOrDefault("ROTA_COMPOSE_WITH", "")
                .isEmpty();
        List<String> warnings = new ArrayList<>();
        SortedMap<String, String> description = new TreeMap<>();
        mounts.forEach((node, all) -> {
            all.stream()
                    .filter(m -> !m.shared() && !replaces(node, m))
                    .forEach(m -> warnings.add(
                            node + ": a rollback does not restore " + m.name() + ", because it is not in the backup"));
            String replaced = all.stream()
                    .filter(m -> replaces(node, m))
                    .map(m -> m.name() + (m.size().isEmpty() ? "" : " (" + m.size() + ")"))
                    .collect(Collectors.joining("|"));
            if (replaced.isEmpty()) {
                warnings.add(node + ": a rollback restores none of the service's mounts");
            }
            description.putAll(
                    ComposeProject.description(node, facts.getOrDefault(node, Map.of()), allAreData ? replaced : ""));
        });
        SortedMap<String, String> basis = basis();
        basis.putAll(plan.basis());
        basis.putAll(description);
        return plan.withBasis(basis).withWarnings(warnings);
    }

    private boolean mayRestore(String node) {
        return plan.operation() instanceof Operation.Upgrade
                ? plan.options().selection().includes(node)
                : archives(node).findAny().isPresent();
    }

    private boolean replaces(String node, Mount mount) {
        return !mount.shared()
                && (plan.operation() instanceof Operation.Upgrade
                        || !archives(node).allMatch(mount.missingFrom()::contains));
    }

    private Stream<String> archives(String node) {
        return plan.hops().stream()
                .flatMap(hop -> hop.rollbackOf().stream())
                .flatMap(source -> Stream.ofNullable(source.restored().get(node)))
                .map(backup -> backup.sha256());
    }

    private static String key(String verb, String node) {
        return "the mounts that a rollback " + verb + " on " + node;
    }
}
