package dev.rota.coordinator.sim;

import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The connections of one coordinator's agents, as its own side sees them. */
final class HostLinks implements AgentLinks {
    /** The longest time after which a side that hears nothing gives a connection up. */
    static final int SILENCE_MS = 8_000;

    private final Site site;
    private final Host host;
    private final SortedMap<String, Connection> connections = new TreeMap<>();

    HostLinks(Site site, Host host) {
        this.site = site;
        this.host = host;
    }

    /** An agent says hello; the reason to turn it away, or nothing. */
    Optional<String> accept(Connection c, Hello hello) {
        if (!host.coordinator().journal().leader()) {
            return Optional.of(host.coordinator().journal().leaderName());
        }
        if (host.coordinator().agentEvents().admit(c.agent.node(), hello).isPresent()) {
            return Optional.of("");
        }
        Connection before = connections.put(c.agent.node(), c);
        if (before != null) {
            before.breaks(0);
            host.coordinator().agentEvents().disconnected(c.agent.node());
        }
        long term = host.coordinator().agentEvents().term();
        c.toAgent(() -> c.agent.link().welcomed(c, term));
        host.coordinator().agentEvents().connected(c.agent.node(), hello);
        return Optional.empty();
    }

    boolean current(Connection c) {
        return connections.get(c.agent.node()) == c;
    }

    void lost(Connection c) {
        if (current(c)) {
            connections.remove(c.agent.node());
            host.coordinator().agentEvents().disconnected(c.agent.node());
        }
    }

    /** The process has died: its agents notice at once. */
    void hostDied() {
        all().forEach(c -> c.breaks(0));
        connections.clear();
    }

    /** The process is stopped: its agents notice when it has been silent for long enough. */
    void silent() {
        for (Connection c : all()) {
            site.schedule().in(3_000 + site.schedule().random(SILENCE_MS - 3_000), () -> {
                if (host.frozen()) {
                    c.breaks(0);
                }
            });
        }
    }

    /** This member does not lead any more: its agents must look for the one that does. */
    void endAll() {
        all().forEach(c -> c.breaks(0));
    }

    /** The network between the node and this coordinator fails. */
    void cut(String node) {
        Optional.ofNullable(connections.get(node)).ifPresent(c -> c.breaks(SILENCE_MS - 500));
    }

    private List<Connection> all() {
        return new ArrayList<>(connections.values());
    }

    @Override
    public void refuse(String node, String reason) {
        Optional.ofNullable(connections.remove(node)).ifPresent(c -> c.breaks(0));
    }

    @Override
    public boolean connected(String node) {
        return connections.containsKey(node);
    }

    @Override
    public boolean send(String node, CoordinatorMessage message) {
        Connection c = connections.get(node);
        if (c == null) {
            return false;
        }
        if (message.hasRunStep() && !host.frozen()) {
            site.nemesis().beforeOrder(host, node, message.getRunStep());
        }
        if (host.frozen()) {
            // A stream that the agent has closed delivers nothing. To exercise fencing, the message still reaches
            // an agent that knows a newer term; any other agent could not tell it from a valid one.
            long term = message.getRunStep().getTerm();
            host.unsent(() -> site.schedule().in(site.schedule().random(2_000), () -> {
                if (!c.broken() || c.agent.highestTerm() > term) {
                    c.agent.receive(message);
                }
            }));
            return true;
        }
        if (message.hasRunStep()) {
            order(c, message, StepCodec.key(message.getRunStep().getId()));
        } else {
            c.toAgent(() -> c.agent.receive(message));
        }
        return true;
    }

    private void order(Connection c, CoordinatorMessage message, StepKey key) {
        Fault fault = site.chaos().of(key);
        if (fault == Fault.ORDER_LOST && site.once(fault, key)) {
            c.breaks(0);
        }
        c.toAgent(() -> {
            c.agent.receive(message);
            if (fault == Fault.ORDER_DUPLICATED && site.once(fault, key)) {
                c.breaks(0);
            }
        });
        if (fault == Fault.LEADER_CRASHES_AFTER_ORDER && site.once(fault, key)) {
            throw new Crash();
        }
    }
}
