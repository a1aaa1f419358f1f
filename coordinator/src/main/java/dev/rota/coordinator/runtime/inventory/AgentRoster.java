package dev.rota.coordinator.runtime.inventory;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.internal.Predecessor;
import dev.rota.wire.agent.v1.Hello;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Decides which agents may connect, and disconnects and forgets those that a change of the inventory excludes. */
public final class AgentRoster {
    private final ClusterConfig config;
    private final AgentLinks links;
    private final Consumer<String> forget;
    private final Executor loop;

    private volatile InventoryChanges committed = InventoryChanges.NONE;
    private InventoryChanges applied = InventoryChanges.NONE;
    private Inventory inventory;

    /** {@code forget} drops what a node's agent has reported. */
    public AgentRoster(ClusterConfig config, AgentLinks links, Consumer<String> forget, Executor loop) {
        this.config = config;
        this.links = links;
        this.forget = forget;
        this.loop = loop;
        this.inventory = applied.applyTo(config.settings().inventory());
    }

    /** Why an agent may not connect; empty if it may. Thread-safe. */
    public Optional<String> refusal(String node, Hello hello) {
        if (Predecessor.isNewerThan(hello.getAgentVersion())) {
            return Optional.of(Predecessor.refusal("the agent of node '" + node + "'"));
        }
        Optional<Inventory.Cluster> cluster = config.inventory().clusterOf(node);
        if (cluster.isEmpty()) {
            return Optional.of(unknown(node));
        }
        if (!hello.getRecipe().equals(cluster.get().recipe())) {
            return Optional.of("node '" + node + "' is configured for recipe '" + hello.getRecipe() + "', cluster '"
                    + cluster.get().name() + "' runs '" + cluster.get().recipe() + "'");
        }
        return config.changes().retired(node).contains(hello.getInstance())
                ? Optional.of(replaced(node, cluster.get()))
                : config.missingRecipe(cluster.get());
    }

    /** Whether a node is in the inventory. Thread-safe. */
    public boolean lists(String node) {
        return config.inventory().clusterOf(node).isPresent();
    }

    private String unknown(String node) {
        return "node '" + node + "' "
                + (config.changes().removed().containsKey(node)
                        ? "was removed from the inventory, although the configuration file may still list it"
                        : "is not in any cluster")
                + "; an admin can add it with 'rota nodes add CLUSTER " + node + "'";
    }

    private static String replaced(String node, Inventory.Cluster cluster) {
        return "the machine of node '" + node + "' was replaced, and this agent has the old one's data directory;"
                + " stop it, or admit it again with 'rota nodes add " + cluster.name() + " " + node + "'";
    }

    /** Applies committed inventory changes. Called on the journal's thread. */
    public void committed() {
        InventoryChanges now = config.changes();
        if (!now.equals(committed)) {
            committed = now;
            loop.execute(this::apply);
        }
    }

    /** Whether the agents' reports belong to the machines of that state, which they may not while a change is pending. */
    public boolean matches(CoordinatorState state) {
        return applied.equals(state.registry().inventory());
    }

    /** Acts on what has changed since the last call. Confined to the event loop. */
    void apply() {
        InventoryChanges changes = config.changes();
        Inventory now = changes.applyTo(config.settings().inventory());
        Map<String, Inventory.Cluster> clusterOfNode = new HashMap<>();
        now.clusters().forEach(c -> c.nodes().forEach(n -> clusterOfNode.put(n.name(), c)));
        for (Inventory.Cluster before : inventory.clusters()) {
            for (String node : before.nodeNames()) {
                Inventory.Cluster after = clusterOfNode.get(node);
                if (after == null) {
                    exclude(node, unknown(node));
                } else if (!after.recipe().equals(before.recipe())) {
                    exclude(node, "node '" + node + "' is now expected to run recipe '" + after.recipe() + "'");
                } else if (!changes.replacedAt(node).equals(applied.replacedAt(node))) {
                    exclude(node, replaced(node, after));
                }
            }
        }
        applied = changes;
        inventory = now;
    }

    private void exclude(String node, String reason) {
        links.refuse(node, reason);
        forget.accept(node);
    }
}
