package dev.rota.coordinator.runtime;

import dev.rota.coordinator.history.ConfigurationHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.check.ExternalChecks;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.dispatch.ClockSteps;
import dev.rota.coordinator.runtime.drift.DataMonitor;
import dev.rota.coordinator.runtime.inventory.AgentRoster;
import dev.rota.coordinator.runtime.inventory.NodeChanges;
import dev.rota.coordinator.runtime.loop.RolloutProposer;
import dev.rota.coordinator.runtime.monitoring.BlockerPoller;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.runtime.monitoring.Prober;
import dev.rota.coordinator.runtime.planning.NodeRechecks;
import dev.rota.coordinator.runtime.quorum.RotaObserver;
import dev.rota.coordinator.runtime.script.ScriptChecks;
import java.util.function.Supplier;

/** The components that know the agents and observe the clusters. */
final class ObservationWiring {
    final LoopChecks checks;
    final Prober prober;
    final BlockerPoller blockers;
    final RolloutProposer changes;
    final ScriptChecks questions;
    final ClockSkewMonitor clocks;
    final LiveNodes nodes;
    final AgentRegistry agents;
    final AgentRoster roster;
    final NodeChanges nodeChanges;
    final ClusterRecipes revisions;
    final AgentQueries agentQueries;
    final ObservationRounds looks;
    final DataMonitor data;
    final ClusterObserver observer;
    final RotaObserver rota;
    final Trigger reconcile;
    final NodeRechecks rechecks;

    ObservationWiring(StateWiring core, AgentLinks links, ExternalChecks external) {
        this.checks = new LoopChecks(external, core.loop);
        RolloutProposer probeResults = new RolloutProposer(core.proposer, id -> false);
        this.prober = new Prober(
                checks, core.config::checks, core.loop, core.clock, probeResults::propose, probeResults::holds);
        this.blockers = new BlockerPoller(checks, core.config::checks, core.clock);
        this.changes = new RolloutProposer(core.proposer, prober::flush);
        ClockSteps clockSteps = new ClockSteps(core.clock, core.replica, probeResults::propose);
        core.proposer.beforeDecisions(clockSteps::check);
        core.ticks.subscribe(clockSteps::check);
        this.questions = new ScriptChecks(core.config, checks);

        this.clocks = new ClockSkewMonitor(core.members.own(), core.clock);
        this.nodes = new LiveNodes(core.config::inventory, core.clock, clocks);
        this.agents = nodes::of;
        this.roster = new AgentRoster(core.config, links, nodes::forget, core.post);
        core.replica.observe(roster::committed);
        this.nodeChanges = new NodeChanges(core.state, core.config, core.proposer, nodes::instance, core.clock);
        this.revisions = new ClusterRecipes(
                core.config::recipes,
                agents::node,
                name -> core.config.checks(name).quorum());
        this.agentQueries = new AgentQueries(links, core.loop, core.replica::term);
        Supplier<CoordinatorState> committed = core.replica::state;
        this.looks = new ObservationRounds(
                links,
                core.loop,
                core.post,
                node -> core.config
                        .inventory()
                        .clusterOf(node)
                        .filter(c -> core.config.missingRecipe(c).isEmpty())
                        .map(c -> revisions.observedWith(
                                c, committed.get().active(c.name()).map(RolloutState::plan)))
                        .orElse(""),
                core.config::inventory,
                node -> ConfigurationHistory.verifiedRollout(committed.get(), node));
        this.data = new DataMonitor(core.state, core.config, revisions, agents, core.proposer, core.clock);
        this.observer = new ClusterObserver(core.config, looks, checks, core.post, data);
        core.ticks.subscribe(() -> data.check(observer));
        this.rota =
                new RotaObserver(core.members, core.memberChanges, core.journal::term, agents, core.post, core.clock);
        this.reconcile = new Trigger();
        this.rechecks = new NodeRechecks(
                core.replica, core.config, agents, looks, changes, core.clock, () -> core.post.execute(reconcile));
        core.ticks.subscribe(rechecks::tick);
    }
}
