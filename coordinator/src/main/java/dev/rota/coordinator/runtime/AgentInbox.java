package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.AgentEvents;
import dev.rota.coordinator.runtime.access.NodeRevocations;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.LiveNodes;
import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.agents.RecordedStops;
import dev.rota.coordinator.runtime.dispatch.Dispatcher;
import dev.rota.coordinator.runtime.dispatch.StepResultReceiver;
import dev.rota.coordinator.runtime.inventory.AgentRoster;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.rehearsal.RehearsalDispatcher;
import dev.rota.coordinator.runtime.script.CommandExecutor;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.TestAccountResult;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes the messages of agents to the components that wait for them. Thread-safe and non-blocking. */
final class AgentInbox implements AgentEvents {
    private static final Logger LOG = LoggerFactory.getLogger(AgentInbox.class);

    private final Replica replica;
    private final LiveNodes nodes;
    private final AgentRoster roster;
    private final ObservationRounds looks;
    private final AgentQueries agentQueries;
    private final StepResultReceiver results;
    private final Dispatcher dispatcher;
    private final CommandExecutor commands;
    private final RehearsalDispatcher rehearsals;
    private final NodeRevocations revocations;
    private final Runnable reconcile;
    private final Executor loop;

    AgentInbox(
            Replica replica,
            LiveNodes nodes,
            AgentRoster roster,
            ObservationRounds looks,
            AgentQueries agentQueries,
            StepResultReceiver results,
            Dispatcher dispatcher,
            CommandExecutor commands,
            RehearsalDispatcher rehearsals,
            NodeRevocations revocations,
            Runnable reconcile,
            Executor loop) {
        this.replica = replica;
        this.nodes = nodes;
        this.roster = roster;
        this.looks = looks;
        this.agentQueries = agentQueries;
        this.results = results;
        this.dispatcher = dispatcher;
        this.commands = commands;
        this.rehearsals = rehearsals;
        this.revocations = revocations;
        this.reconcile = reconcile;
        this.loop = loop;
    }

    @Override
    public long term() {
        return replica.term();
    }

    @Override
    public Map<String, Long> revocations() {
        return revocations.known();
    }

    @Override
    public Optional<String> admit(String node, Hello hello) {
        return roster.refusal(node, hello).or(() -> LiveNodes.termConflict(hello, replica.term()));
    }

    @Override
    public boolean inInventory(String node) {
        return roster.lists(node);
    }

    @Override
    public void connected(String node, Hello hello) {
        revocations.reported(node, hello.getRevocations().getNodesMap());
        dispatcher.greeted(node, hello);
        commands.greeted(node, hello);
        nodes.connected(node, hello);
        LOG.info("agent of {} connected", node);
        loop.execute(() -> {
            dispatcher.connected(node);
            reconcile.run();
            rehearsals.connected(node);
        });
    }

    @Override
    public void disconnected(String node) {
        nodes.disconnected(node);
        LOG.info("agent of {} disconnected", node);
        agentQueries.gone(node);
        loop.execute(() -> looks.gone(node));
    }

    @Override
    public void heartbeat(String node, Heartbeat h) {
        nodes.heartbeat(node, h);
    }

    @Override
    public void observation(String node, Observation o) {
        NodeObservation seen = nodes.observed(node, RecordedStops.complete(replica.state(), node, o));
        if (o.getRequestId() != 0) {
            looks.answered(o.getRequestId(), seen);
        } else {
            looks.assignRole(node, o.getRole());
        }
    }

    @Override
    public void progress(String node, StepProgress p) {
        nodes.seen(node);
        if (CommandExecutor.owns(p.getId())) {
            commands.progress(node, p);
        } else {
            results.progress(node, p);
        }
    }

    @Override
    public void backups(String node, BackupList list) {
        nodes.seen(node);
        agentQueries.answered(node, list);
    }

    @Override
    public void testAccount(String node, TestAccountResult result) {
        nodes.seen(node);
        agentQueries.answered(node, result);
    }

    @Override
    public void replacedData(String node, ReplacedDataResult result) {
        nodes.seen(node);
        agentQueries.answered(node, result);
    }

    @Override
    public void modules(String node, ModuleList list) {
        nodes.seen(node);
        agentQueries.answered(node, list);
    }

    @Override
    public void result(String node, StepResult r) {
        if (CommandExecutor.owns(r.getId())) {
            nodes.seen(node);
            loop.execute(() -> commands.result(node, r));
            return;
        }
        nodes.reported(node, r);
        loop.execute(() -> {
            dispatcher.answered(node, r.getId());
            results.report(node, r);
        });
    }

    @Override
    public void rehearsalProgress(String node, RehearsalProgress p) {
        nodes.seen(node);
        loop.execute(() -> rehearsals.progress(node, p));
    }

    @Override
    public void rehearsalResult(String node, RehearsalResult r) {
        nodes.seen(node);
        loop.execute(() -> rehearsals.result(node, r));
    }
}
