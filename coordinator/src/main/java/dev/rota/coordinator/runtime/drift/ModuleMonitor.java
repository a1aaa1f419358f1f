package dev.rota.coordinator.runtime.drift;

import dev.rota.coordinator.codec.domain.ReloadCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.ModuleDigests;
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
    /** Between two questions to the agents of a cluster whose nodes differ. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    private final Supplier<Inventory> inventory;
    private final Supplier<CoordinatorState> state;
    private final Function<String, LiveNode> live;
    private final AgentQueries agentQueries;
    private final Clock clock;
    private final Map<String, Said> said = new ConcurrentHashMap<>();
    private volatile Instant next = Instant.MIN;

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

    /** What the agents of a cluster have said, by node. */
    private record Said(Instant at, SortedMap<String, ObservedModules> lists) {}

    /**
     * Modules of a node whose files may be newer than the code that runs, or older.
     *
     * @param why it is not known what runs; empty: the agent says itself that the files were changed and nothing is proven
     * @param reload id of the rollout that can be completed or taken back; empty: not known
     */
    public record Stale(List<String> modules, String why, String reload) {
        /** For an operator. */
        public String sentence(String node) {
            return why.isEmpty()
                    ? "the files of " + String.join(", ", modules) + " on " + node
                            + " were changed, and it may still run the old code"
                    : "it is unknown whether " + node + " runs the installed code of " + String.join(", ", modules)
                            + ": " + why;
        }
    }

    /**
     * What is not as it should be.
     *
     * @param apart modules of which nodes run different versions since a reload; none while a rollout is in progress
     * @param stale by node: what it may not run as its files hold it
     */
    public record Findings(List<Apart> apart, SortedMap<String, Stale> stale) {}

    /** Asks the agents of clusters whose nodes differ, if it is time to. */
    public void poll() {
        Instant now = clock.now();
        if (now.isBefore(next)) {
            return;
        }
        next = now.plus(PAUSE);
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
     * What the agents of a cluster say now, by node; it counts from then on.
     *
     * @param names of modules; none: all
     */
    public CompletableFuture<SortedMap<String, ObservedModules>> ask(Inventory.Cluster c, List<String> names) {
        Instant now = clock.now();
        return agentQueries.modules(c.nodeNames(), names, Optional.empty()).thenApply(lists -> {
            SortedMap<String, ObservedModules> seen = ReloadCodec.fromWire(lists);
            said.put(c.name(), new Said(now, seen));
            return seen;
        });
    }

    /** What there is to say about the modules of a cluster now. */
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
                news.ifPresent(s -> s.lists()
                        .forEach((node, list) -> list.module(module).ifPresent(m -> now.put(node, m.loaded()))));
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

    /** An agent that has looked since knows better than the rollout. */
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
