package dev.rota.coordinator.runtime.inventory;

import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Inventory.Cluster;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.ClusterConfig.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Puts reloaded settings into force, unless they conflict with the nodes added at run time or with work in progress. */
public final class ConfigurationChanges {
    private final ClusterConfig config;
    private final Supplier<CoordinatorState> newest;
    private final AgentRoster roster;
    private final Runnable applied;
    private final Executor loop;

    /** {@code newest} gives the state after all pending entries; {@code applied} runs on the loop after each change. */
    public ConfigurationChanges(
            ClusterConfig config,
            Supplier<CoordinatorState> newest,
            AgentRoster roster,
            Runnable applied,
            Executor loop) {
        this.config = config;
        this.newest = newest;
        this.roster = roster;
        this.applied = applied;
        this.loop = loop;
    }

    /** Completes with the reasons why nothing was changed, or with none once the settings are in force. Thread-safe. */
    public CompletableFuture<List<String>> apply(Settings next) {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<String> objections = objections(newest.get(), next);
                    if (objections.isEmpty()) {
                        config.use(next);
                        roster.apply();
                        applied.run();
                    }
                    return objections;
                },
                loop);
    }

    private List<String> objections(CoordinatorState state, Settings next) {
        InventoryChanges changes = state.registry().inventory();
        List<String> all = new ArrayList<>(conflicts(next, changes));
        Inventory before = changes.applyTo(config.settings().inventory());
        Inventory after = changes.applyTo(next.inventory());
        for (Cluster active : state.inventory().clusters()) {
            Optional<Cluster> reloaded = after.cluster(active.name());
            // A follower may keep a difference from the leader's file, or give it up.
            if (!sameNodes(after.declared().cluster(active.name()), Optional.of(active))
                    && !sameNodes(reloaded, before.cluster(active.name()))) {
                ClusterUse.objection(state, active, reloaded).ifPresent(no -> all.add(String.valueOf(no.getMessage())));
            }
            state.active(active.name())
                    .filter(rollout -> monitors(config.checks(active.name()), rollout.plan())
                            && !monitors(next.outside().of(active.name()), rollout.plan()))
                    .ifPresent(rollout -> all.add("rollout " + rollout.id() + " needs the "
                            + (rollout.plan().monitoringPolicy().metrics().isEmpty() ? "" : "metric gates, the ")
                            + "probe and the blockers of" + " cluster " + active.name()
                            + " as they were planned; change them after its end"));
        }
        ClusterUse.hostsInUse(state, before, after).ifPresent(no -> all.add(String.valueOf(no.getMessage())));
        return all;
    }

    private static boolean sameNodes(Optional<Cluster> a, Optional<Cluster> b) {
        return a.map(Cluster::nodes).equals(b.map(Cluster::nodes))
                && a.map(Cluster::recipe).equals(b.map(Cluster::recipe));
    }

    private static boolean monitors(ClusterChecks checks, Plan plan) {
        return (plan.monitoringPolicy().probe().isEmpty()
                        || plan.monitoringPolicy().probe().equals(checks.probePlan()))
                && checks.blockerPlans().containsAll(plan.monitoringPolicy().blockers())
                && (plan.monitoringPolicy().metrics().isEmpty()
                        || plan.monitoringPolicy().metrics().equals(checks.metricPolicy()));
    }

    /** Where settings contradict the nodes that were added at run time, one sentence each. */
    public static List<String> conflicts(Settings settings, InventoryChanges changes) {
        List<String> all = new ArrayList<>();
        for (Cluster cluster : changes.applyTo(settings.inventory()).clusters()) {
            if (settings.recipes().find(cluster.recipe()).isEmpty()) {
                all.add("cluster " + cluster.name() + " uses recipe " + cluster.recipe()
                        + ", which is not in the recipes directory");
            }
            if (cluster.nodes().size() > ClusterLimits.MAX_NODES) {
                all.add("cluster " + cluster.name() + " has " + cluster.nodes().size()
                        + " nodes with those added at run time, and the limit is " + ClusterLimits.MAX_NODES);
            }
            cluster.nodeNames().stream()
                    .flatMap(node -> Optional.ofNullable(changes.added().get(node))
                            .filter(placement -> !placement.recipe().equals(cluster.recipe()))
                            .map(placement -> "cluster " + cluster.name() + " is configured with recipe "
                                    + cluster.recipe() + ", but node " + node + " was added to it with recipe "
                                    + placement.recipe())
                            .stream())
                    .findFirst()
                    .ifPresent(all::add);
        }
        return all;
    }
}
