package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Quorum;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanResult.Refused;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Divides a cluster into the roles and shards that its nodes report. Without either, all nodes form one group. */
public final class Topology {
    private final Inventory.Cluster cluster;
    private final Recipe recipe;
    private final Map<String, NodeObservation> view;
    private final List<Inventory.Node> absent;
    private final Map<String, GroupId> ids = new TreeMap<>();

    /** {@code cluster} omits the {@code absent} nodes, which are excluded and down. */
    public Topology(
            Inventory.Cluster cluster, Recipe recipe, Map<String, NodeObservation> view, List<Inventory.Node> absent) {
        this.cluster = cluster;
        this.recipe = recipe;
        this.view = view;
        this.absent = absent;
        cluster.nodes().forEach(n -> ids.put(n.name(), id(n)));
    }

    /**
     * Nodes that a full stop starts before the next role.
     *
     * @param nodes in the order in which they stop
     * @param together none becomes healthy alone
     */
    public record Wave(GroupId id, List<String> nodes, boolean together) {}

    /** What a node reports, or else its role in the inventory. It may be absent. */
    GroupId id(Inventory.Node node) {
        return recipe.grouped()
                ? Optional.ofNullable(view.get(node.name()))
                        .map(NodeObservation::group)
                        .orElse(new GroupId(node.role(), ""))
                : GroupId.NONE;
    }

    /** The role and shard of a node of the cluster. */
    public GroupId of(String node) {
        return ids.getOrDefault(node, GroupId.NONE);
    }

    /** The position of a node's role in the upgrade order. */
    public int rank(String node) {
        List<NodeRole> roles = recipe.clustering().roles();
        return recipe.role(of(node).role()).map(roles::indexOf).orElse(roles.size());
    }

    /** Splits these nodes by role, in upgrade order. */
    public <T> List<List<T>> byRole(List<T> nodes, Function<T, String> name) {
        return List.copyOf(nodes.stream()
                .collect(Collectors.groupingBy(n -> rank(name.apply(n)), TreeMap::new, Collectors.toList()))
                .values());
    }

    /** The order in which a full stop starts these nodes. */
    public List<Wave> waves(List<String> stopOrder) {
        return byRole(stopOrder, Function.identity()).stream()
                .map(nodes -> {
                    String role = of(nodes.get(0)).role();
                    Recipe own = recipe.forRole(role);
                    boolean needsMajority = own.availability().quorum()
                            && recipe.upgrades().fullStop() != UpgradeRules.FullStop.MASTER_FIRST;
                    return new Wave(
                            new GroupId(role, ""),
                            nodes,
                            needsMajority || own.clustering().shard().isPresent());
                })
                .toList();
    }

    /** Why a node cannot be assigned to a group. */
    public Optional<Refused> refusal() {
        return cluster.nodes().stream()
                .flatMap(n ->
                        unassigned(n)
                                .map(why -> new Refused(RefusalCode.ROLE_UNKNOWN, "node " + n.name() + " " + why))
                                .stream())
                .findFirst();
    }

    private Optional<String> unassigned(Inventory.Node n) {
        GroupId id = of(n.name());
        List<String> roles =
                recipe.clustering().roles().stream().map(NodeRole::name).toList();
        String command = "'rota nodes add " + cluster.name() + " " + n.name() + " --role ";
        if (!view.containsKey(n.name()) || !recipe.grouped()) {
            return Optional.empty();
        } else if (!roles.isEmpty()
                && !n.role().isEmpty()
                && !id.role().isEmpty()
                && !n.role().equals(id.role())) {
            return Optional.of("has role " + n.role() + " in the inventory, and " + id.role()
                    + " in its agent's parameters; correct one of them");
        } else if (!roles.isEmpty() && !roles.contains(id.role())) {
            return Optional.of((id.role().isEmpty() ? "has no role" : "has the unknown role '" + id.role() + "'")
                    + "; run " + command + "ROLE' with one of " + String.join(", ", roles));
        }
        return id.shard().isEmpty()
                        && recipe.forRole(id.role()).clustering().shard().isPresent()
                ? Optional.of("does not report its shard; repair its product, or use --exclude " + n.name()
                        + " if it is stopped. 'rota why " + n.name() + "' shows what fails")
                : Optional.empty();
    }

    /** The groups in the order of their roles, with the limits that these options give them. */
    public List<NodeGroup> groups(RolloutOptions options) {
        Map<GroupId, Set<String>> nodes = new TreeMap<>();
        ids.keySet()
                .forEach(
                        n -> nodes.computeIfAbsent(of(n), id -> new TreeSet<>()).add(n));
        return nodes.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        e -> rank(e.getValue().iterator().next())))
                .map(e -> group(e.getKey(), e.getValue(), options))
                .toList();
    }

    /** One option covers groups of any size, so each group gets the nearest limit that it can keep. */
    private NodeGroup group(GroupId id, Set<String> nodes, RolloutOptions options) {
        NodeGroup.Checks checks = NodeGroup.Checks.of(recipe.forRole(id.role()));
        int size = nodes.size();
        int missing = (int) absent.stream().filter(n -> id(n).mayBe(id)).count();
        if (!recipe.grouped()) {
            return new NodeGroup(
                    id,
                    nodes,
                    missing,
                    options.maxUnavailable().atMost(size),
                    options.minServing().atLeast(size),
                    checks);
        }
        Optional<NodeRole> role = recipe.role(id.role());
        int all = size + missing;
        int min = Math.max(
                Math.min(options.minServing().atLeast(all), Math.max(size - 1, Math.min(missing, 1))),
                role.map(NodeRole::minServing).orElse(0));
        int max = Math.min(
                options.maxUnavailable().atMost(all),
                role.flatMap(NodeRole::maxUnavailable).orElse(all));
        int spare = checks.quorum() ? (all - 1) / 2 : all;
        return new NodeGroup(
                id, nodes, missing, Math.max(1, Math.min(Math.min(max, spare) - missing, size - min)), min, checks);
    }

    /** The group's voting members; empty if they should be reported and no node does. */
    public Optional<Quorum> quorum(NodeGroup group) {
        SortedMap<String, String> members = new TreeMap<>();
        ids.keySet().forEach(n -> Optional.ofNullable(view.get(n)).ifPresent(o -> members.put(n, o.member())));
        return group.quorum(members, view);
    }
}
