package dev.rota.coordinator.runtime.quorum;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes the coordinators and agents themselves, in the form that {@link SelfUpgradeRules} describes. Thread-safe. */
public final class RotaObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RotaObserver.class);

    private final CoordinatorMembers members;
    private final MemberChanges changes;
    private final LongSupplier term;
    private final AgentRegistry agents;
    private final Executor loop;
    private final Clock clock;
    private volatile Function<String, CompletableFuture<String>> versions =
            name -> CompletableFuture.failedFuture(new IllegalStateException("this coordinator is still starting"));

    public RotaObserver(
            CoordinatorMembers members,
            MemberChanges changes,
            LongSupplier term,
            AgentRegistry agents,
            Executor loop,
            Clock clock) {
        this.members = members;
        this.changes = changes;
        this.term = term;
        this.agents = agents;
        this.loop = loop;
        this.clock = clock;
    }

    /** Supplies this coordinator's version, and the call that asks another one for its version. */
    public void connect(String ownVersion, Function<String, CompletableFuture<String>> others) {
        versions =
                name -> name.equals(members.own()) ? CompletableFuture.completedFuture(ownVersion) : others.apply(name);
    }

    /** Asks every coordinator now, and adds those of the nodes whose agents are connected. Completes on the loop. */
    public CompletableFuture<SortedMap<String, NodeObservation>> observe(Collection<String> nodes) {
        Map<String, String> answers = new ConcurrentHashMap<>();
        CompletableFuture<?>[] calls = members.all().stream()
                .filter(Journal.Member::connected)
                .map(m -> versions.apply(m.name())
                        .thenAccept(version -> answers.put(m.name(), version))
                        .exceptionally(failure -> {
                            LOG.debug("coordinator {} did not report its version", m.name(), failure);
                            return null;
                        }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(calls).thenApplyAsync(done -> view(nodes, answers), loop);
    }

    /** Observes for a node's gate, and then steps down if that is all the gate waits for. {@code done} runs on the loop. */
    public void observeGate(RolloutState rollout, String node, Consumer<SortedMap<String, NodeObservation>> done) {
        long asked = term.getAsLong();
        var unused = observe(List.of(node))
                .thenCompose(view -> {
                    done.accept(view);
                    if (!SelfUpgradeRules.stepsDown(rollout, node, view, clock.now())) {
                        return CompletableFuture.completedFuture(false);
                    }
                    LOG.info("stepping down, because rollout {} upgrades this coordinator next", rollout.id());
                    return changes.stepDown(asked);
                })
                .exceptionally(failure -> {
                    LOG.warn("the gate of {} in rollout {}: {}", node, rollout.id(), Futures.reason(failure));
                    return false;
                });
    }

    private SortedMap<String, NodeObservation> view(Collection<String> nodes, Map<String, String> answers) {
        List<Journal.Member> all = members.all();
        List<String> voters = all.stream()
                .filter(m -> m.role() != Journal.Role.LEARNER)
                .map(Journal.Member::name)
                .toList();
        SortedMap<String, NodeObservation> view = new TreeMap<>();
        for (Journal.Member m : all) {
            String key = SelfUpgradeRules.key(m.name());
            String problem = problem(m, answers.containsKey(m.name()));
            view.put(key, observation(key, m.name(), answers.getOrDefault(m.name(), ""), problem, voters));
        }
        for (String node : nodes) {
            LiveNode agent = agents.node(node);
            if (agent.connected()) {
                view.put(node, observation(node, "", agent.agentVersion(), "", voters));
            }
        }
        return view;
    }

    private String problem(Journal.Member m, boolean answered) {
        if (!m.connected()) {
            return "is not connected";
        }
        if (!answered) {
            return "does not respond";
        }
        return m.name().equals(members.own()) || m.behind().equals(OptionalLong.of(0))
                ? ""
                : "has not caught up with the journal";
    }

    private NodeObservation observation(
            String key, String member, String version, String problem, List<String> voters) {
        return new NodeObservation(
                        key,
                        clock.now(),
                        member,
                        Version.tryParse(version),
                        "",
                        problem.isEmpty(),
                        problem,
                        Optional.empty(),
                        Optional.empty(),
                        0,
                        List.of(),
                        0,
                        Optional.of(members.leaderName()).filter(name -> !name.isEmpty()))
                .withVoters(Optional.of(voters));
    }
}
