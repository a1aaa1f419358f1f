package dev.rota.coordinator.runtime.inventory;

import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.Nearest;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.NameRule;
import dev.rota.coordinator.domain.access.Access;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Inventory.Cluster;
import dev.rota.coordinator.domain.inventory.Inventory.Node;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.inventory.InventoryChanges.Replacement;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Drift;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Refusal.Kind;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds, replaces and removes nodes through the journal. Each change is checked completely before anything is proposed. */
public final class NodeChanges {
    /** Bounds the nodes that the journal remembers as added or removed. */
    static final int MAX_ENTRIES = 20_000;

    private static final int MAX_RETIRED = 8;
    private static final Logger LOG = LoggerFactory.getLogger(NodeChanges.class);

    private final StateReader state;
    private final ClusterConfig config;
    private final Proposer proposer;
    private final Function<String, Optional<String>> instances;
    private final Clock clock;

    /** {@code instances} gives the instance id of the agent that last connected for a node. */
    public NodeChanges(
            StateReader state,
            ClusterConfig config,
            Proposer proposer,
            Function<String, Optional<String>> instances,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.proposer = proposer;
        this.instances = instances;
        this.clock = clock;
    }

    /** The cluster that was changed, its nodes afterwards, and sentences for the operator. */
    public record Result(String cluster, List<String> nodes, List<String> hints) {}

    /**
     * Makes sure that a joining node is in the inventory. Call it in a running transaction, and read the registry again afterwards.
     *
     * @param cluster created if it is missing; if empty, the only cluster with that recipe, or a new one named after it
     * @param joining its host is the name of a node on the same host, or empty
     * @return the node's cluster
     */
    public String admit(Node joining, String recipe, String cluster, String by) throws Refusal {
        requireRecipe(recipe);
        String node = joining.name();
        Optional<Cluster> current = config.inventory().clusterOf(node);
        if (current.isPresent()) {
            requireCluster(
                    node, current.get(), cluster.isEmpty() ? current.get().name() : cluster);
            requireSameRecipe(current.get().name(), current.get().recipe(), recipe);
            Node known = config.inventory().node(node).orElseThrow();
            Node completed = new Node(
                    node,
                    known.zone(),
                    known.role().isEmpty() ? joining.role() : known.role(),
                    known.host().isEmpty() ? hostOf(joining.host()) : known.host());
            if (!completed.equals(known)) {
                update("", current.get(), completed, by);
            }
            return current.get().name();
        }
        String target = cluster.isEmpty() ? clusterFor(recipe) : cluster;
        insert("", target, new Node(node, joining.zone(), joining.role(), hostOf(joining.host())), recipe, by);
        return target;
    }

    /** The name of a node's host; any other text is taken for the name of a host. */
    private String hostOf(String name) {
        return config.inventory().node(name).map(Node::hostName).orElse(name);
    }

    /** What {@code rota nodes add} says about a node. An empty setting stays as it is. */
    public record Settings(Optional<String> zone, Optional<String> role, Optional<String> host) {}

    private Node changed(Node node, Settings given) {
        return new Node(
                node.name(),
                given.zone().orElse(node.zone()),
                given.role().orElse(node.role()),
                given.host().map(this::hostOf).orElse(node.host()));
    }

    /** Adds a node. If it is already in that cluster, changes its settings and admits its retired agents again. */
    public CompletableFuture<Result> add(
            String requestId, String cluster, String node, Settings given, String recipe, String by) {
        return proposer.submit(() -> repeated(requestId), () -> {
            Optional<Cluster> current = config.inventory().clusterOf(node);
            if (current.isPresent()) {
                requireCluster(node, current.get(), cluster);
                requireSameRecipe(cluster, current.get().recipe(), recipe);
                return update(
                        requestId,
                        current.get(),
                        changed(config.inventory().node(node).orElseThrow(), given),
                        by);
            }
            insert(requestId, cluster, changed(new Node(node, ""), given), recipe, by);
            return result(cluster, List.of(joinHint(node)));
        });
    }

    /** Gives a node's position, zone, role and host to a new machine, which may have the same name. */
    public CompletableFuture<Result> replace(
            String requestId, String node, String newName, Optional<String> zone, String by) {
        return proposer.submit(() -> repeated(requestId), () -> {
            Cluster cluster = clusterOf(node);
            Node old = config.inventory().node(node).orElseThrow();
            Node successor = new Node(
                    newName,
                    zone.orElse(old.zone()),
                    old.role(),
                    !newName.equals(node) && config.inventory().neighbours().containsKey(node)
                            ? old.hostName()
                            : old.host());
            validate(successor);
            InventoryChanges changes = config.changes();
            if (!successor.equals(old)) {
                changes = changes.with(successor, cluster.name(), cluster.recipe(), node);
            }
            List<String> hints = new ArrayList<>(List.of("the certificates and tokens of " + node
                    + " were revoked; 'rota tokens create --node " + newName
                    + "' prints the command that sets up the new machine's agent"));
            if (newName.equals(node)) {
                changes = changes.with(node, replacement(node, cluster));
            } else {
                requireUnused(newName);
                changes = removing(changes, node, hints);
            }
            leftovers(cluster, node).ifPresent(hints::add);
            neededBackup(cluster, node).ifPresent(hints::add);
            check(cluster.name(), changes);
            revoke(node, by);
            commit(requestId, cluster.name(), changes, node, by + " replaced node " + node + " by " + newName);
            ClusterData data = state.get().clusterFacts().data().get(cluster.name());
            if (data != null && newName.equals(node)) {
                // The time of the replacement says so too, but only if the clock has advanced.
                proposer.propose(new Entry.NodesRecorded(
                        state.get().inventory(), new TreeMap<>(), false, Map.of(cluster.name(), data.without(node))));
            }
            return result(cluster.name(), hints);
        });
    }

    /** The old disk has the key. This precedes the entry that completes the request, so that no failover loses it. */
    private void revoke(String node, String by) throws Refusal {
        Access access = state.get()
                .registry()
                .access()
                .revoking(
                        new Principal(Principal.Kind.AGENT, node),
                        by,
                        "its machine was replaced",
                        clock.now().truncatedTo(ChronoUnit.MILLIS));
        proposer.propose(
                new Entry.RegistryChanged("", "", state.get().registry().withAccess(access)));
    }

    /** Fails as the removal of the node would, and changes nothing. */
    public CompletableFuture<Boolean> checkRemoval(String node) {
        return proposer.submit(Optional::empty, () -> {
            check(clusterOf(node).name(), removing(config.changes(), node, new ArrayList<>()));
            return true;
        });
    }

    /** Removes a node; the last one takes its cluster with it. {@code account} says what became of its test account. */
    public CompletableFuture<Result> remove(String requestId, String node, Optional<String> account, String by) {
        return proposer.submit(() -> repeated(requestId), () -> {
            Cluster cluster = clusterOf(node);
            List<String> hints = new ArrayList<>();
            hints.add("the product on " + node
                    + " was not touched: take it out of the product's cluster and the load balancer yourself");
            account.ifPresent(hints::add);
            InventoryChanges changes = removing(config.changes(), node, hints);
            leftovers(cluster, node).ifPresent(hints::add);
            neededBackup(cluster, node).ifPresent(hints::add);
            commit(requestId, cluster.name(), changes, node, by + " removed node " + node);
            return result(cluster.name(), hints);
        });
    }

    private void insert(String requestId, String cluster, Node node, String recipe, String by) throws Refusal {
        requireName("cluster", cluster);
        validate(node);
        String existing = recipeOf(cluster);
        if (existing.isEmpty() && recipe.isEmpty()) {
            throw new Refusal(
                    Kind.NOT_FOUND,
                    RefusalCode.NO_CLUSTER,
                    "there is no cluster '" + cluster + "'"
                            + Nearest.hint(cluster, clusterNames().toList())
                            + "; to create it, name its recipe with --recipe");
        }
        String used = existing.isEmpty() ? recipe : existing;
        requireRecipe(used);
        requireRole(node, used);
        requireSameRecipe(cluster, used, recipe);
        boolean asConfigured = configured()
                .cluster(cluster)
                .filter(c -> c.nodes().contains(node))
                .isPresent();
        InventoryChanges changes = asConfigured
                ? config.changes().without(node.name())
                : config.changes().with(node, cluster, used, node.name());
        commit(
                requestId,
                cluster,
                changes.withoutReplacement(node.name()),
                node.name(),
                by + " added node " + node.name());
    }

    private Result update(String requestId, Cluster cluster, Node changed, String by) throws Refusal {
        String name = changed.name();
        Node node = config.inventory().node(name).orElseThrow();
        validate(changed);
        requireRole(changed, cluster.recipe());
        InventoryChanges changes = config.changes();
        List<String> done = new ArrayList<>();
        if (!changed.equals(node)) {
            changes = changes.with(changed, cluster.name(), cluster.recipe(), name);
            done.add("its "
                    + (!changed.zone().equals(node.zone())
                            ? "zone"
                            : changed.role().equals(node.role()) ? "host" : "role")
                    + " was changed");
        } else if (!changes.retired(name).isEmpty()) {
            changes =
                    changes.with(name, new Replacement(changes.replacedAt(name).orElseThrow(), List.of()));
            done.add("the agents of its replaced machines are admitted again, once they have a new certificate");
        }
        String already = name + " was already in cluster " + cluster.name() + "; ";
        if (done.isEmpty()) {
            return result(cluster.name(), List.of(already + "nothing was changed"));
        }
        check(cluster.name(), changes);
        store(requestId, cluster.name(), changes, by + " changed node " + name + ": " + done.get(0));
        return result(cluster.name(), List.of(already + done.get(0)));
    }

    private InventoryChanges removing(InventoryChanges changes, String node, List<String> hints) {
        if (configured().node(node).isEmpty()) {
            return changes.without(node).withoutReplacement(node);
        }
        hints.add(node + " is still listed in the configuration file, which no longer has an effect;"
                + " delete it there on every coordinator");
        return changes.withRemoved(node, clock.now()).withoutReplacement(node);
    }

    private Replacement replacement(String node, Cluster cluster) {
        List<String> retired = Stream.concat(config.changes().retired(node).stream(), instances.apply(node).stream())
                .distinct()
                .toList();
        // No plan that exists now may count as newer, whatever the clock of the leader that made it said.
        Instant at = state.get().plans().values().stream()
                .filter(plan -> plan.cluster().equals(cluster.name()))
                .map(Plan::createdAt)
                .reduce(clock.now(), (a, b) -> a.isAfter(b) ? a : b);
        return new Replacement(at, retired.subList(Math.max(0, retired.size() - MAX_RETIRED), retired.size()));
    }

    /**
     * Forgets what is recorded of {@code node} and of its cluster's membership, then stores the changes. In this order, a failover between
     * the entries loses at most a record, which is made again.
     */
    private void commit(String requestId, String cluster, InventoryChanges changes, String node, String sentence)
            throws Refusal {
        check(cluster, changes);
        CoordinatorState s = state.get();
        SortedMap<String, RecordedNode> peers = new TreeMap<>();
        for (String peer :
                s.inventory().cluster(cluster).map(Cluster::nodeNames).orElse(List.of())) {
            Optional.ofNullable(s.clusterFacts().recorded().get(peer))
                    .filter(recorded -> !recorded.members().isEmpty())
                    .ifPresent(recorded -> peers.put(peer, Drift.withoutMembers(recorded)));
        }
        if (!peers.isEmpty()) {
            proposer.propose(new Entry.NodesRecorded(s.inventory(), peers));
        }
        if (s.clusterFacts().recorded().containsKey(node)) {
            proposer.propose(new Entry.InventoryDeclared(s.inventory().without(node)));
        }
        store(requestId, cluster, changes, sentence);
    }

    private void store(String requestId, String cluster, InventoryChanges changes, String sentence) throws Refusal {
        proposer.propose(new Entry.RegistryChanged(
                requestId, cluster, state.get().registry().withInventory(changes)));
        Inventory declared = config.inventory().declared();
        if (!state.get().inventory().equals(declared)) {
            proposer.propose(new Entry.InventoryDeclared(declared));
        }
        proposer.onCommit(() -> LOG.info("cluster {}: {}", cluster, sentence));
    }

    private void check(String cluster, InventoryChanges changes) throws Refusal {
        Optional<Cluster> before = config.inventory().cluster(cluster);
        Optional<Cluster> after = changes.applyTo(configured()).cluster(cluster);
        Optional<Refusal> objection = before.isPresent()
                ? ClusterUse.objection(state.get(), before.get(), after)
                : ClusterUse.nameClash(state.get(), cluster);
        objection = objection.or(
                () -> ClusterUse.hostsInUse(state.get(), config.inventory(), changes.applyTo(configured())));
        if (objection.isPresent()) {
            throw objection.get();
        }
        int size = after.map(c -> c.nodes().size()).orElse(0);
        if (size <= before.map(c -> c.nodes().size()).orElse(0)) {
            return;
        }
        if (size > ClusterLimits.MAX_NODES) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.TOO_MANY_NODES,
                    "cluster " + cluster + " has reached the limit of " + ClusterLimits.MAX_NODES
                            + " nodes; use several clusters");
        }
        if (changes.added().size() + changes.removed().size() > MAX_ENTRIES) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.TOO_MANY_NODES,
                    "the limit of " + MAX_ENTRIES + " nodes changed at run time is reached; remove nodes first");
        }
    }

    private String clusterFor(String recipe) throws Refusal {
        List<String> matching =
                clusterNames().filter(name -> recipeOf(name).equals(recipe)).toList();
        if (matching.size() > 1) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.NO_CLUSTER,
                    "several clusters use recipe " + recipe + ": " + NameLists.text(matching)
                            + "; name one with 'rota tokens create --cluster CLUSTER', or first run"
                            + " 'rota nodes add CLUSTER NODE'");
        }
        String application = ComposeProducts.application(recipe);
        return matching.isEmpty() ? (recipeOf(application).isEmpty() ? application : recipe) : matching.get(0);
    }

    /** Includes the clusters that so far have only settings. */
    private Stream<String> clusterNames() {
        return Stream.concat(config.inventory().clusters().stream(), configured().clusters().stream())
                .map(Cluster::name)
                .distinct();
    }

    /** Empty if no node and no setting determines it yet. */
    private String recipeOf(String cluster) {
        return config.inventory()
                .cluster(cluster)
                .or(() -> configured().cluster(cluster))
                .map(Cluster::recipe)
                .orElse("");
    }

    private Inventory configured() {
        return config.settings().inventory();
    }

    private Cluster clusterOf(String node) throws Refusal {
        return config.inventory()
                .clusterOf(node)
                .orElseThrow(() -> new Refusal(
                        Kind.NOT_FOUND,
                        RefusalCode.NO_NODE,
                        "there is no node '" + node + "'; 'rota nodes' lists them"));
    }

    private void requireUnused(String node) throws Refusal {
        Optional<Cluster> cluster = config.inventory().clusterOf(node);
        if (cluster.isPresent()) {
            throw taken(node, cluster.get());
        }
    }

    private static void requireCluster(String node, Cluster current, String wanted) throws Refusal {
        if (!current.name().equals(wanted)) {
            throw taken(node, current);
        }
    }

    private static Refusal taken(String node, Cluster cluster) {
        return new Refusal(
                Kind.REFUSED,
                RefusalCode.NAME_TAKEN,
                "node " + node + " is already in cluster " + cluster.name()
                        + "; choose another name, or first run 'rota nodes remove " + node + "'");
    }

    private void requireRecipe(String recipe) throws Refusal {
        if (config.recipes().find(recipe).isEmpty()) {
            throw new Refusal(
                    Kind.NOT_FOUND,
                    RefusalCode.NO_PRODUCT,
                    "the coordinator has no recipe '" + recipe + "'; known recipes: "
                            + config.recipes().all().stream().map(Recipe::name).collect(Collectors.joining(", ")));
        }
    }

    private void requireRole(Node node, String recipe) throws Refusal {
        Optional<String> unknown = config.recipes().find(recipe).flatMap(r -> r.unknownRole(node.role()));
        if (unknown.isPresent()) {
            throw new Refusal(Kind.USAGE, RefusalCode.USAGE, unknown.get());
        }
    }

    private static void requireSameRecipe(String cluster, String used, String given) throws Refusal {
        if (!given.isEmpty() && !given.equals(used)) {
            throw new Refusal(
                    Kind.REFUSED,
                    RefusalCode.RECIPE_DIFFERS,
                    "cluster " + cluster + " uses recipe " + used + ", not " + given + "; choose another cluster");
        }
    }

    private static void validate(Node node) throws Refusal {
        requireName("node", node.name());
        if (!node.host().isEmpty()) {
            requireName("host", node.host());
        }
        String zone = node.zone();
        if (zone.length() > Node.MAX_ZONE
                || !zone.equals(zone.strip())
                || zone.chars().anyMatch(Character::isISOControl)) {
            throw new Refusal(
                    Kind.USAGE,
                    RefusalCode.USAGE,
                    "a zone name has at most " + Node.MAX_ZONE
                            + " characters, without control characters or surrounding spaces");
        }
    }

    private static void requireName(String what, String name) throws Refusal {
        if (!name.matches(NameRule.PATTERN)) {
            throw new Refusal(
                    Kind.USAGE, RefusalCode.USAGE, "'" + name + "' is not a valid " + what + " name: " + NameRule.TEXT);
        }
    }

    /**
     * Warns of a node's leftovers. They stay recorded until resolved, because a drain or a departure from the cluster outlasts the machine.
     */
    private Optional<String> leftovers(Cluster cluster, String node) {
        return state.get().clusterFacts().leftOver(cluster.name()).stream()
                .filter(left -> left.node().equals(node))
                .findFirst()
                .map(left -> "rollout " + left.rollout() + " has leftovers on " + node + "; see 'rota doctor'");
    }

    private Optional<String> neededBackup(Cluster cluster, String node) {
        ClusterData data = DataRecords.of(state.get(), cluster.name());
        return data.backups().stream()
                .filter(b -> b.node().equals(node)
                        && data.needs(b.rollout())
                        && !RolloutHistory.copied(state.get(), b.hop(), b.file()))
                .findFirst()
                .map(b -> "backup " + b.hop() + " is on the machine of " + node + "; without it, rolling back "
                        + b.rollout() + " may be impossible");
    }

    private static String joinHint(String node) {
        return "a running agent connects within 30 s; if " + node + " has no agent yet, 'rota tokens create --node "
                + node + "' prints the command that sets one up";
    }

    private Optional<Result> repeated(String requestId) {
        return Optional.ofNullable(state.get().requests().get(requestId)).map(cluster -> result(cluster, List.of()));
    }

    private Result result(String cluster, List<String> hints) {
        return new Result(
                cluster,
                config.inventory().cluster(cluster).map(Cluster::nodeNames).orElse(List.of()),
                List.copyOf(hints));
    }
}
