package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.codec.domain.ObservationCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.Clock;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tracks the connection status and latest report of each agent. Thread-safe. */
public final class LiveNodes {
    private static final LiveNode UNKNOWN = LiveNode.unknown();

    private final Supplier<Inventory> inventory;
    private final Map<String, String> clusterOfNode = new ConcurrentHashMap<>();
    private final Map<String, String> instances = new ConcurrentHashMap<>();
    private final Map<String, LiveNode> nodes = new ConcurrentHashMap<>();
    private final Map<String, AgentClock> agentClocks = new ConcurrentHashMap<>();
    private final MemberLists members = new MemberLists();
    private final MemberLists voters = new MemberLists();
    private final Clock clock;
    private final ClockSkewMonitor clocks;

    /** {@code clocks} receives the times that the agents report. */
    public LiveNodes(Supplier<Inventory> inventory, Clock clock, ClockSkewMonitor clocks) {
        this.inventory = inventory;
        this.clock = clock;
        this.clocks = clocks;
    }

    public LiveNode of(String name) {
        return nodes.getOrDefault(name, UNKNOWN);
    }

    public AgentClock clockOf(String node) {
        return agentClocks.computeIfAbsent(node, n -> new AgentClock());
    }

    /** The instance id of the agent that last connected for a node, if it reported one. */
    public Optional<String> instance(String node) {
        return Optional.ofNullable(instances.get(node)).filter(id -> !id.isEmpty());
    }

    /** Drops everything about a node whose machine has left the inventory. */
    public void forget(String node) {
        nodes.remove(node);
        instances.remove(node);
        clusterOfNode.remove(node);
        agentClocks.remove(node);
        members.forget(node);
        voters.forget(node);
        clocks.gone(node);
    }

    /** Why an agent may not connect to a coordinator in that term; empty if it may. */
    public static Optional<String> termConflict(Hello hello, long term) {
        return hello.getHighestTerm() > term
                ? Optional.of("the agent has seen term " + hello.getHighestTerm() + ", this coordinator is at term "
                        + term
                        + "; is this the right coordinator, with its own data directory? If the cluster was restored or"
                        + " recovered without it, stop it for good. If its own directory was restored from a copy,"
                        + " stop it and run 'rota-coordinator raise-term --config FILE " + hello.getHighestTerm() + "'")
                : Optional.empty();
    }

    public void connected(String node, Hello hello) {
        inventory.get().clusterOf(node).ifPresent(cluster -> clusterOfNode.put(node, cluster.name()));
        instances.put(node, hello.getInstance());
        members.forget(node);
        voters.forget(node);
        Instant now = clock.now();
        nodes.compute(
                node,
                (k, old) -> (old == null ? LiveNode.unknown() : old)
                        .reported(hello.getHistory())
                        .offers(hello.getCommandsList())
                        .connected(
                                hello.getAgentVersion(),
                                hello.getRecipe(),
                                hello.getRecipeDigest(),
                                hello.getRecipeRevisionsList(),
                                now));
    }

    public void disconnected(String node) {
        nodes.computeIfPresent(node, (k, old) -> old.disconnected());
        clocks.gone(node);
    }

    /** Records whether the agent reaches other coordinators, and samples its clock. */
    public void heartbeat(String node, Heartbeat h) {
        if (!of(node).othersUnreachable().equals(h.getOtherCoordinatorsUnreachable())) {
            nodes.computeIfPresent(node, (k, old) -> old.reaches(h.getOtherCoordinatorsUnreachable()));
        }
        if (h.hasAt()) {
            clockOf(node).sample(TimeCodec.instant(h.getAt()), clock.now());
            clocks.agent(
                    node, TimeCodec.instant(h.getAt()), Duration.ofMillis(Integer.toUnsignedLong(h.getRoundTripMs())));
        }
    }

    /** Updates the time of the agent's last message. */
    public void seen(String node) {
        nodes.computeIfPresent(node, (k, old) -> old.seen(clock.now()));
    }

    /** Notes that the agent has sent a result. */
    public void reported(String node, StepResult result) {
        seen(node);
        if (result.getOutcome() != StepOutcome.STEP_OUTCOME_REFUSED) {
            nodes.computeIfPresent(node, (k, old) -> old.ran(result.getId()));
        }
    }

    /** Records the transfer or the wait in a progress message, or its end. Returns whether there is or was one. */
    public boolean progressed(String node, StepProgress progress) {
        String output = progress.getOutput().strip();
        String last = output.substring(output.lastIndexOf('\n') + 1);
        Optional<StepProgress> shown = Optional.of(
                        progress.toBuilder().setOutput(last).build())
                .filter(p -> p.hasBytes() || last.startsWith("waiting") || last.startsWith("Waiting"));
        boolean changed = shown.isPresent() || of(node).progress().isPresent();
        if (changed) {
            nodes.computeIfPresent(node, (k, old) -> old.withProgress(shown));
        }
        return changed;
    }

    /** Records an agent's observation of its node. */
    public NodeObservation observed(String node, Observation o) {
        if (o.hasAt()) {
            clockOf(node).sample(TimeCodec.instant(o.getAt()), clock.now());
            clocks.agent(node, TimeCodec.instant(o.getAt()), Duration.ZERO);
        }
        String cluster = clusterOfNode.getOrDefault(node, "");
        NodeObservation seen = ObservationCodec.fromWire(
                node,
                o,
                clock.now(),
                of(node).observation(),
                o.getMembersKnown()
                        ? members.resolve(cluster, node, o.getMembersUnchanged(), o.getMembersList())
                        : Optional.empty(),
                o.getVotersKnown()
                        ? voters.resolve(cluster, node, o.getVotersUnchanged(), o.getVotersList())
                        : Optional.empty());
        nodes.computeIfPresent(node, (k, old) -> old.observed(seen, o.getStaleModulesList()));
        return seen;
    }
}
