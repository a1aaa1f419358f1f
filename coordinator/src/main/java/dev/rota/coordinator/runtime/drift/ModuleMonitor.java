package dev.rota.coordinator.runtime.drift;

import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedModule;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.history.ReloadHistory.Apart;
import dev.rota.coordinator.history.ReloadHistory.Unproven;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentQueries;
import dev.rota.coordinator.runtime.agents.LiveNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks module inconsistencies left by reloads. While nodes differ, the leader polls them to detect manual fixes.
 * Thread-safe.
 */
public final class ModuleMonitor {
    /** The polling interval for a cluster whose nodes differ. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    private final Supplier<Inventory> inventory;
    private final Supplier<CoordinatorState> state;
    private final Function<String, LiveNode> live;
    private final AgentQueries agentQueries;
    private final Clock clock;
    private final Map<String, Said> said = new ConcurrentHashMap<>();
    private volatile Instant next = Instant.MIN;
    private volatile long endedBefore;

    public ModuleMonitor(
            Supplier<Inventory> inventory,
            Supplier<CoordinatorState> state,
            Function<String, LiveNode> live,
            AgentQueries agentQueries,
            Clock clock) {
        this.inventory = inventory;
        this.state = state;
        this.live = live;
        this.agentQueries = agentQueries;
        this.clock = clock;
    }

    /** The modules that a cluster's agents reported, by node. */
    private record Said(Instant at, SortedMap<String, ObservedModules> lists) {}

    /**
     * A node's modules whose files may differ from the running code.
     *
     * @param why the reason that the running code is unknown; empty if the agent itself reports changed files without proof of a reload
     * @param reload the id of the rollout that can be completed or rolled back; empty if unknown
     */
    public record Stale(List<String> modules, String why, String reload) {
        /** The message for the operator. */
        public String sentence(String node) {
            return why.isEmpty()
                    ? "the files of " + String.join(", ", modules) + " on " + node
                            + " were changed, and it may still run the old code"
                    : "it is unknown whether " + node + " runs the installed code of " + String.join(", ", modules)
                            + ": " + why;
        }
    }

    /**
     * The module inconsistencies of a cluster.
     *
     * @param apart modules whose versions differ between nodes since a reload; empty during a rollout
     * @param stale the modules whose running code may differ from their files, by node
     */
    public record Findings(List<Apart> apart, SortedMap<String, Stale> stale) {}

    /** Queries the agents of clusters whose nodes differ, once the polling interval has passed. */
    public void poll() {
        Instant now = clock.now();
        long ended =
                state.get().inOrder().stream().filter(r -> r.status().ended()).count();
        // What a reload has left is partly presumed, so it is checked at once.
        if (now.isBefore(next) && ended == endedBefore) {
            return;
        }
        next = now.plus(PAUSE);
        endedBefore = ended;
        for (Inventory.Cluster c : inventory.get().clusters()) {
            SortedSet<String> names = new TreeSet<>();
            ReloadHistory.of(state.get(), c.name())
                    .apart()
                    .forEach(a -> names.addAll(a.runs().keySet()));
            if (names.isEmpty()) {
                said.remove(c.name());
            } else {
                var unused = ask(c, List.copyOf(names));
            }
        }
    }

    /**
     * Queries a cluster's agents for their modules, and caches the responses by node.
     *
     * @param names the modules to query; empty for all
     */
    public CompletableFuture<SortedMap<String, ObservedModules>> ask(Inventory.Cluster c, List<String> names) {
        Instant now = clock.now();
        return agentQueries.modules(c.nodeNames(), names, Optional.empty()).thenApply(lists -> {
            SortedMap<String, ObservedModules> seen = ReloadCodec.fromWire(lists);
            said.put(c.name(), new Said(now, seen));
            return seen;
        });
    }

    public Findings of(Inventory.Cluster c) {
        CoordinatorState now = state.get();
        ReloadHistory left = ReloadHistory.of(now, c.name());
        boolean inProgress = now.active(c.name()).isPresent();
        SortedMap<String, Stale> stale = new TreeMap<>();
        c.nodeNames()
                .forEach(n -> stale(
                                live.apply(n),
                                Optional.ofNullable(left.unproven().get(n)),
                                inProgress)
                        .ifPresent(s -> stale.put(n, s)));
        return new Findings(apart(c, left), stale);
    }

    private List<Apart> apart(Inventory.Cluster c, ReloadHistory left) {
        Optional<Said> news = Optional.ofNullable(said.get(c.name()))
                .filter(s -> left.at().filter(end -> !s.at().isAfter(end)).isEmpty());
        List<Apart> all = new ArrayList<>();
        for (Apart a : left.apart()) {
            SortedMap<String, SortedMap<String, String>> runs = new TreeMap<>();
            a.runs().forEach((module, byNode) -> {
                SortedMap<String, String> now = new TreeMap<>(byNode);
                news.ifPresent(s -> s.lists().forEach((node, list) -> {
                    if (list.module(module).isPresent()
                            || (list.code().isEmpty() && list.problems().isEmpty())) {
                        now.put(
                                node,
                                list.module(module).map(ObservedModule::loaded).orElse(""));
                    }
                }));
                now.keySet().retainAll(c.nodeNames());
                if (ModuleDigests.of(now).differ()) {
                    runs.put(module, now);
                }
            });
            if (!runs.isEmpty()) {
                all.add(new Apart(a.reload(), runs));
            }
        }
        return all;
    }

    /** A later observation by the agent takes precedence over the rollout's record. */
    private static Optional<Stale> stale(LiveNode agent, Optional<Unproven> left, boolean inProgress) {
        boolean knows = left.isEmpty()
                || (agent.connected()
                        && (inProgress || seenSince(agent, left.get().since())));
        if (knows) {
            return Optional.of(agent.staleModules())
                    .filter(modules -> !modules.isEmpty())
                    .map(modules ->
                            new Stale(modules, "", left.map(Unproven::reload).orElse("")));
        }
        Unproven u = left.get();
        return Optional.of(new Stale(
                u.modules(),
                "not verified since " + u.phase().label() + " of reload " + u.reload() + " at " + u.since()
                        + (agent.connected() ? "" : ", and its agent is not connected"),
                u.reload()));
    }

    private static boolean seenSince(LiveNode agent, Instant since) {
        return agent.observation()
                .map(NodeObservation::at)
                .filter(at -> at.isAfter(since))
                .isPresent();
    }
}
