package dev.rota.coordinator.plan.maintenance;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.HostTurn;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.AvailabilityWarnings;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the nodes that a patch takes out of service because they share a host with a planned node, and checks that they can be spared. */
public final class SharedHosts {
    public static final SharedHosts NONE = new SharedHosts(Map.of(), List.of());

    private final Map<String, List<String>> beside;
    private final List<PlanInputs> clusters;

    /** {@code beside} is {@link Inventory#neighbours}; {@code clusters} are those with a node on the patched cluster's hosts. */
    public SharedHosts(Map<String, List<String>> beside, List<PlanInputs> clusters) {
        this.beside = beside;
        this.clusters = clusters;
    }

    /** The first of these nodes on each host. Its agent patches the host. */
    public static List<String> onePerHost(List<String> nodes, Map<String, List<String>> beside) {
        List<String> first = new ArrayList<>();
        nodes.stream()
                .filter(n -> beside.getOrDefault(n, List.of()).stream().noneMatch(first::contains))
                .forEachOrdered(first::add);
        return List.copyOf(first);
    }

    List<Inventory.Node> onePerHost(List<Inventory.Node> nodes) {
        Set<String> first =
                Set.copyOf(onePerHost(nodes.stream().map(Inventory.Node::name).toList(), beside));
        return nodes.stream().filter(n -> first.contains(n.name())).toList();
    }

    /** The other nodes on a node's host, each with its cluster. */
    Map<String, PlanInputs> on(String node) {
        Map<String, PlanInputs> found = new TreeMap<>();
        for (String other : beside.getOrDefault(node, List.of())) {
            found.put(
                    other,
                    clusters.stream()
                            .filter(c -> c.cluster().nodeNames().contains(other))
                            .findFirst()
                            .orElseThrow());
        }
        return found;
    }

    /** Why the hosts of these nodes cannot be patched. */
    Optional<Refused> refusal(PlanInputs own, NodeSelection selection, List<Inventory.Node> nodes) {
        for (Inventory.Node n : nodes) {
            String exclude = ", or leave the host out with --exclude " + n.name();
            for (Map.Entry<String, PlanInputs> e : on(n.name()).entrySet()) {
                PlanInputs in = e.getValue();
                String shares = e.getKey() + " shares the host of " + n.name();
                if (selection.excluded().contains(e.getKey())) {
                    return Optional.of(new Refused(
                            RefusalCode.SELECTION, shares + ", so it cannot be excluded alone; include it" + exclude));
                } else if (!serves(own, n.name()) || !serves(in, e.getKey())) {
                    return Optional.of(new Refused(
                            RefusalCode.NODE_UNKNOWN,
                            shares + ", and " + (serves(own, n.name()) ? e.getKey() : n.name())
                                    + " is not seen serving; repair it" + exclude));
                } else if (in.recipe().phases().values().stream()
                        .anyMatch(p -> p.phase() == Phase.LEAVE
                                || (p.on() == PhaseSpec.On.PEER && Neighbour.PHASES.contains(p.phase())))) {
                    return Optional.of(new Refused(
                            RefusalCode.RECIPE_UNFIT,
                            shares + ", and its turn needs its peers; patch the host with 'rota patch "
                                    + in.cluster().name() + "'"));
                }
                Optional<Refused> unassigned = in.topology().refusal();
                if (unassigned.isPresent()) {
                    return unassigned;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean serves(PlanInputs in, String node) {
        return Optional.ofNullable(in.observations().get(node))
                .filter(o -> o.healthy() && o.version().isPresent())
                .isPresent();
    }

    /** The neighbours of nodes without a {@link #refusal}. */
    List<Neighbour> neighbours(List<Inventory.Node> nodes) {
        List<Neighbour> all = new ArrayList<>();
        nodes.forEach(n -> on(n.name()).forEach((other, in) -> all.add(neighbour(other, n.name(), in))));
        return all;
    }

    private static Neighbour neighbour(String node, String beside, PlanInputs whole) {
        PlanInputs in = whole.serving();
        NodeObservation seen = Objects.requireNonNull(in.observations().get(node));
        return new Neighbour(
                node,
                beside,
                in.cluster().name(),
                in.recipe().name(),
                in.recipe().digest(),
                seen.version().orElseThrow(),
                seen.member(),
                Neighbour.PHASES.stream()
                        .filter(in.recipe().phases()::containsKey)
                        .toList(),
                in.topology().groups(RolloutOptions.DEFAULT).stream()
                        .filter(g -> g.has(node))
                        .findFirst()
                        .orElseThrow(),
                seen.smoke().map(s -> List.copyOf(s.failures().keySet())).orElse(List.of()));
    }

    /** Why the neighbours' clusters cannot spare a host, or in a full stop all hosts at once. */
    Optional<Refused> unavailable(List<Neighbour> neighbours, boolean fullStop) {
        Map<String, NodeObservation> view = new TreeMap<>();
        clusters.forEach(c -> view.putAll(c.observations()));
        for (Neighbour n : neighbours) {
            Set<String> out = HostTurn.nodes(neighbours.stream()
                    .filter(other -> fullStop || other.beside().equals(n.beside()))
                    .toList());
            Optional<Refused> refused = HostTurn.quorumLost(n, out, view)
                    .filter(why -> !HostTurn.outage(n, neighbours))
                    .map(why -> new Refused(
                            RefusalCode.QUORUM,
                            why
                                    + (fullStop
                                            ? "; patch the hosts one by one, without --mode full-stop"
                                            : "; start its members that are down, or add one")))
                    .or(() -> !fullStop
                                    && n.group().absent() > 0
                                    && out.containsAll(n.group().nodes())
                            ? Optional.of(new Refused(
                                    RefusalCode.MIN_SERVING,
                                    "no other node of cluster " + n.cluster() + " serves"
                                            + n.group().id().where() + " while the host of " + n.node()
                                            + " is patched; start one, or leave the host out with --exclude "
                                            + n.beside()))
                            : Optional.empty());
            if (refused.isPresent()) {
                return refused;
            }
        }
        return Optional.empty();
    }

    /** The objections of {@code ok_to_stop} among the neighbours. */
    List<String> objections(List<Neighbour> neighbours) {
        List<String> nodes = neighbours.stream().map(Neighbour::node).toList();
        return clusters.stream()
                .flatMap(in -> AvailabilityWarnings.objections(in, nodes).stream())
                .toList();
    }

    /** The recipe with every phase that a neighbour on these hosts has, and the longest time limit of each. */
    Recipe extended(Recipe recipe, List<Inventory.Node> nodes) {
        Map<Phase, PhaseSpec> phases = new EnumMap<>(Phase.class);
        phases.putAll(recipe.phases());
        nodes.stream()
                .flatMap(n -> on(n.name()).values().stream())
                .flatMap(in -> in.recipe().phases().values().stream())
                .filter(spec -> Neighbour.PHASES.contains(spec.phase()))
                .forEach(spec -> phases.merge(
                        spec.phase(),
                        spec,
                        (own, other) -> own.within().compareTo(other.within()) >= 0
                                ? own
                                : new PhaseSpec(
                                        own.phase(),
                                        own.on(),
                                        own.once(),
                                        own.stopped(),
                                        other.within(),
                                        own.estimate(),
                                        own.actions(),
                                        own.undo())));
        return recipe.with(Collections.unmodifiableMap(phases));
    }
}
