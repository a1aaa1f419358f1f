package dev.rota.coordinator.runtime.inventory;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.TestAccountResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Has agents create and remove the accounts with which they test logins. Nothing about them is journalled. Thread-safe. */
public final class TestAccounts {
    /** Two attempts must fit into the command line's time-out. */
    private static final Duration FOR_REMOVAL = Duration.ofSeconds(12);

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final AgentQueries queries;

    public TestAccounts(StateReader state, ClusterConfig config, AgentRegistry agents, AgentQueries queries) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.queries = queries;
    }

    /**
     * What became of a node's account.
     *
     * @param account empty if the node needs none, or there was none to remove
     * @param error empty if the change was made
     */
    public record Outcome(String node, String account, String error) {}

    /** Changes the accounts of all nodes of a cluster. */
    public CompletableFuture<List<Outcome>> change(Inventory.Cluster cluster, boolean remove) throws Refusal {
        if (!offered(cluster)) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.RECIPE_UNFIT,
                    "the recipe " + cluster.recipe()
                            + " cannot create a test account; add a smoke test of your own to the agents' configuration");
        }
        Optional<RolloutState> active = state.get().active(cluster.name());
        if (active.isPresent()) {
            // An account must be older than the change that it tests.
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    "rollout " + active.get().id() + " of cluster " + cluster.name()
                            + " has not ended; change the test accounts afterwards");
        }
        List<CompletableFuture<Outcome>> all = cluster.nodeNames().stream()
                .map(node -> ask(node, node, remove, AgentQueries.FOR_TEST_ACCOUNTS))
                .toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }

    /** Removes the account of a node that is about to leave the inventory, through a peer if need be. Returns what to tell the operator. */
    public CompletableFuture<Optional<String>> removeWith(Inventory.Cluster cluster, String node) {
        if (!offered(cluster)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        // A node that has left the product's cluster has its own copy of the accounts, so a peer is always asked too.
        CompletableFuture<Outcome> own = ask(node, node, true, FOR_REMOVAL);
        Optional<String> peer = cluster.nodeNames().stream()
                .filter(other -> !other.equals(node) && serves(other))
                .findFirst();
        return own.thenCompose(first -> peer.map(other -> ask(other, node, true, FOR_REMOVAL))
                .orElseGet(() -> CompletableFuture.completedFuture(first))
                .thenApply(last -> hint(first, last)));
    }

    private static Optional<String> hint(Outcome first, Outcome last) {
        String removed = first.account().isEmpty() ? last.account() : first.account();
        if (!removed.isEmpty()) {
            return Optional.of("its test account " + removed + " was removed");
        }
        return Optional.of(last.error())
                .filter(error -> !error.isEmpty())
                .map(error -> "if " + last.node()
                        + " had a test account, whose name begins with rota-test-, it was not removed: " + error);
    }

    private boolean serves(String node) {
        LiveNode live = agents.node(node);
        return live.connected()
                && live.observation().filter(NodeObservation::healthy).isPresent();
    }

    private boolean offered(Inventory.Cluster cluster) {
        return config.recipes()
                .find(cluster.recipe())
                .flatMap(recipe -> recipe.monitoring().testAccount())
                .isPresent();
    }

    private CompletableFuture<Outcome> ask(String agent, String node, boolean remove, Duration limit) {
        String silence = agents.node(agent).connected() ? " did not answer" : " is not connected";
        return queries.changeTestAccount(agent, remove ? node : "", limit)
                .thenApply(answer -> new Outcome(
                        node,
                        answer.map(TestAccountResult::getAccount).orElse(""),
                        answer.map(TestAccountResult::getError).orElse("the agent of " + agent + silence)));
    }
}
