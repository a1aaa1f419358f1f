package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a plan must say about the nodes' edits and certificates. */
public final class ConfigurationWarnings {
    private ConfigurationWarnings() {}

    /** The plan with the warnings for the nodes that it starts or reconfigures. */
    public static Plan added(Plan plan, Map<String, NodeObservation> survey) {
        SortedMap<String, ObservedConfiguration> affected = new TreeMap<>();
        plan.batches().stream()
                .flatMap(batch -> batch.lanes().stream())
                .filter(lane -> plan.activation(lane.node()).isPresent()
                        || lane.steps().stream().anyMatch(step -> step.phase() == Phase.START))
                .flatMap(lane -> Optional.ofNullable(survey.get(lane.node())).stream())
                .forEach(o -> o.configuration().ifPresent(c -> affected.put(o.node(), c)));
        List<String> warnings = new ArrayList<>();
        if (plan.reconfiguration().isEmpty()) {
            warnings.addAll(byText(affected, c -> ofStart(plan, c)));
        }
        if (!plan.operation().recovers() && !affected.isEmpty()) {
            warnings.addAll(byText(
                    affected,
                    c -> c.expiries().stream().filter(expiry -> !c.problems().contains(expiry))));
            SortedMap<String, SortedMap<String, ObservedConfiguration>> roles = new TreeMap<>();
            survey.forEach((node, o) -> o.configuration()
                    .filter(c -> c.error().isEmpty())
                    .ifPresent(c -> roles.computeIfAbsent(o.group().role(), any -> new TreeMap<>())
                            .put(node, c)));
            roles.values().forEach(alike -> warnings.addAll(partial(alike, affected.keySet())));
        }
        return warnings.isEmpty() ? plan : plan.withWarnings(warnings);
    }

    /** Each text once, after the nodes that it applies to. */
    public static List<String> byText(
            SortedMap<String, ObservedConfiguration> nodes, Function<ObservedConfiguration, Stream<String>> texts) {
        SortedMap<String, List<String>> found = new TreeMap<>();
        nodes.forEach((node, c) -> texts.apply(c)
                .forEach(text ->
                        found.computeIfAbsent(text, any -> new ArrayList<>()).add(node)));
        return found.entrySet().stream()
                .map(e -> NameLists.text(e.getValue()) + ": " + e.getKey())
                .toList();
    }

    private static Stream<String> ofStart(Plan plan, ObservedConfiguration c) {
        if (!c.problems().isEmpty()) {
            String then = plan.hops().get(0).rollbackOf().isPresent()
                    ? "it is set aside for the last good one of " + plan.to()
                            + ", if there is one and that release rejects it too"
                    : "the rollout will not get past its check"
                            + (plan.from().equals(plan.to())
                                    ? ""
                                    : " unless it passes for "
                                            + plan.hops().get(0).to());
            return Stream.of(
                    "the edited configuration is invalid, so " + then + ": " + String.join("; ", c.problems()));
        } else if (!c.error().isEmpty()) {
            return Stream.of("the configuration could not be checked: " + c.error());
        }
        return c.activation().stream()
                .map(needed -> needed == Activation.MASTER_FIRST
                        ? "this " + plan.operation().label() + " does not activate " + NameLists.text(c.pending())
                                + "; 'rota reconfigure " + plan.cluster() + "' restarts the master first"
                        : "this " + plan.operation().label() + " also activates " + c.summary());
    }

    /** A node has a change if its file is like a changed one. Files may be named after their nodes, so any change stands in for an absent file. */
    private static List<String> partial(SortedMap<String, ObservedConfiguration> nodes, Set<String> affected) {
        List<String> warnings = new ArrayList<>();
        SortedSet<String> names = new TreeSet<>();
        nodes.values().forEach(c -> c.changes().keySet().forEach(path -> names.add(name(path))));
        for (String name : names) {
            SortedMap<String, ObservedConfiguration> with = new TreeMap<>(nodes);
            with.values().removeIf(c -> named(c.changes(), name).isEmpty());
            Set<List<String>> digests =
                    with.values().stream().map(c -> named(c.files(), name)).collect(Collectors.toSet());
            SortedMap<String, ObservedConfiguration> without = new TreeMap<>(nodes);
            without.values()
                    .removeIf(c -> digests.contains(named(c.files(), name))
                            || (named(c.files(), name).isEmpty() && !c.changes().isEmpty()));
            if (!without.isEmpty() && !Collections.disjoint(with.keySet(), affected)) {
                warnings.add(name + " has changed on " + NameLists.text(with.keySet()) + ", but not on "
                        + NameLists.text(without.keySet()));
            }
        }
        return warnings;
    }

    private static List<String> named(Map<String, String> byPath, String name) {
        return byPath.entrySet().stream()
                .filter(e -> name(e.getKey()).equals(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
