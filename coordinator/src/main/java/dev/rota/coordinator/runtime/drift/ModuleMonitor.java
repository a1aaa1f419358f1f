package dev.rota.coordinator.runtime.drift;

import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tracks the modules that reloads and hot fixes have changed. The leader asks the agents for them when a node changes, and polls while
 * nodes differ, to detect manual fixes. Thread-safe.
 */
public final class ModuleMonitor {
    /** The polling interval for a cluster whose nodes differ. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    /** The interval while a fix is in force and nothing is seen to change. */
    static final Duration QUIET_PAUSE = Duration.ofHours(1);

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

    /**
     * The modules that a cluster's agents reported, by node.
     *
     * @param names those that were asked for; empty for all
     * @param nodes what was known of the nodes at that time
     */
    private record Said(Instant at, List<String> names, List<?> nodes, SortedMap<String, ObservedModules> lists) {
        boolean covers(String module) {
            return names.isEmpty() || names.contains(module);
        }
    }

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
     * @param apart modules whose versions differ between nodes since a reload or a hot fix; empty during a rollout
     * @param stale the modules whose running code may differ from their files, by node
     * @param lost the reloads that are not undone, although every node runs the code from before them
     */
    public record Findings(List<Apart> apart, SortedMap<String, Stale> stale, SortedSet<String> lost) {}

    /** Queries the agents of the clusters whose last answers may be outdated. */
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
            ReloadHistory left = ReloadHistory.of(state.get(), c.name());
            ModuleComparison compared = comparison(c, left);
            boolean current = news(c, left)
                    .filter(s -> s.nodes().equals(nodeStates(c))
                            && compared.names().stream().allMatch(s::covers)
                            && Duration.between(s.at(), now).abs().compareTo(QUIET_PAUSE) < 0)
                    .isPresent();
            if (!current || !compared.apart().isEmpty()) {
                var unused = refresh(c);
            }
        }
    }

    /** Asks for the modules that may differ, if there are any. The future does not fail. */
    public CompletableFuture<Void> refresh(Inventory.Cluster c) {
        List<String> names =
                comparison(c, ReloadHistory.of(state.get(), c.name())).names();
        return names.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.allOf(ask(c, names).exceptionally(failure -> new TreeMap<>()));
    }

    private List<?> nodeStates(Inventory.Cluster c) {
        return c.nodeNames().stream()
                .map(node -> List.of(
                        node,
                        live.apply(node).connected(),
                        live.apply(node).observation().map(o -> List.of(o.version(), o.healthy(), o.hotFixes()))))
                .toList();
    }

    /**
     * Queries a cluster's agents for their modules, and caches the responses by node.
     *
     * @param names the modules to query; empty for all
     */
    public CompletableFuture<SortedMap<String, ObservedModules>> ask(Inventory.Cluster c, List<String> names) {
        Instant now = clock.now();
        List<?> nodes = nodeStates(c);
        return agentQueries.modules(c.nodeNames(), names, Optional.empty()).thenApply(lists -> {
            SortedMap<String, ObservedModules> seen = ReloadCodec.fromWire(lists);
            said.put(c.name(), new Said(now, names, nodes, seen));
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
        ModuleComparison compared = comparison(c, left);
        return new Findings(compared.apart(), stale, compared.lost(now));
    }

    /** The answers that are newer than the last rollout. */
    private Optional<Said> news(Inventory.Cluster c, ReloadHistory left) {
        return Optional.ofNullable(said.get(c.name()))
                .filter(s -> left.at().filter(end -> s.at().isBefore(end)).isEmpty());
    }

    private ModuleComparison comparison(Inventory.Cluster c, ReloadHistory left) {
        Map<String, NodeObservation> seen = new TreeMap<>();
        c.nodeNames().forEach(node -> live.apply(node).observation().ifPresent(o -> seen.put(node, o)));
        Optional<Said> news = news(c, left);
        return new ModuleComparison(
                c,
                left,
                seen,
                module -> news.filter(s -> s.covers(module)).map(Said::lists).orElseGet(TreeMap::new));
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
