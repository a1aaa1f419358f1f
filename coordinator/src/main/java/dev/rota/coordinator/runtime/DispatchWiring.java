package dev.rota.coordinator.runtime;

import dev.rota.coordinator.port.AgentEvents;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Measurements;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.runtime.access.AccessRecords;
import dev.rota.coordinator.runtime.access.NodeRevocations;
import dev.rota.coordinator.runtime.agents.CopyMonitor;
import dev.rota.coordinator.runtime.dispatch.Dispatcher;
import dev.rota.coordinator.runtime.dispatch.LeadershipBarrier;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.dispatch.StepResultReceiver;
import dev.rota.coordinator.runtime.dispatch.WaitMonitor;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.monitoring.MetricQueries;
import dev.rota.coordinator.runtime.rehearsal.RehearsalDispatcher;
import dev.rota.coordinator.runtime.script.CommandExecutor;
import dev.rota.coordinator.runtime.script.ScriptedSteps;
import java.util.List;
import java.util.function.Consumer;

/** The components that send work to the agents, receive its results and monitor it. */
final class DispatchWiring {
    final Dispatcher dispatcher;
    final CopyMonitor copies;
    final CommandExecutor commands;
    final List<Consumer<Measurements>> measured;
    final RehearsalDispatcher rehearsals;
    final AgentEvents agentEvents;
    final SilentAgentMonitor silentAgents;
    final WaitMonitor waits;
    final ModuleMonitor moduleWatch;

    DispatchWiring(StateWiring core, ObservationWiring observation, AgentLinks links, StepLogs logs) {
        this.dispatcher = new Dispatcher(
                core.replica::state,
                observation.nodes,
                links,
                new LeadershipBarrier(core.journal::barrier, core.post::execute),
                observation.looks,
                observation.prober,
                observation.blockers,
                new MetricQueries(observation.checks, core.config::checks),
                core.loop,
                core.clock,
                observation.changes::propose,
                observation.reconcile,
                node -> observation.revisions.system(List.of(node)).digest(),
                plan -> core.config
                        .recipes()
                        .find(plan.product(), plan.recipeDigest())
                        .or(() -> core.config.recipes().find(plan.product())),
                observation.rota::observeGate,
                new ScriptedSteps(observation.rechecks, core.proposer, observation.changes, core.clock));
        dispatcher.copyTo(core.config::copies);
        this.copies =
                new CopyMonitor(core.state, core.config, observation.agents, observation.agentQueries, core.clock);
        this.commands = new CommandExecutor(
                core.config,
                observation.agents,
                links,
                observation.checks,
                logs,
                core.replica,
                core.watchers,
                core.clock);
        StepResultReceiver results = new StepResultReceiver(
                observation.nodes,
                core.replica,
                links,
                logs,
                core.watchers,
                core.clock,
                observation.changes::propose,
                core.post::execute);
        this.measured = List.of(core.replica::measure, observation.prober::measure, results::measure);
        this.rehearsals = new RehearsalDispatcher(core.replica, core.proposer, links, core.clock);
        this.agentEvents = new AgentInbox(
                core.replica,
                observation.nodes,
                observation.roster,
                observation.looks,
                observation.agentQueries,
                results,
                dispatcher,
                commands,
                rehearsals,
                new NodeRevocations(new AccessRecords(core.state, core.proposer, core.members)),
                observation.reconcile,
                core.post);
        this.silentAgents = new SilentAgentMonitor(core.state, observation.agents, core.proposer, core.clock);
        this.waits = new WaitMonitor(
                core.state, observation.agents, observation.looks, core.proposer, core.watchers, core.clock);
        this.moduleWatch = new ModuleMonitor(
                core.config::inventory,
                core.replica::state,
                observation.agents::node,
                observation.agentQueries,
                core.clock);
    }
}
