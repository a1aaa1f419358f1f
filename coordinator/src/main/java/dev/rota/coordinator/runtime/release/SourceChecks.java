package dev.rota.coordinator.runtime.release;

import dev.rota.coordinator.domain.catalogue.ReleaseWatch;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the clusters' release sources at their intervals, on the leader. Confined to the event loop. */
public final class SourceChecks {
    private static final Logger LOG = LoggerFactory.getLogger(SourceChecks.class);

    /** The delay after a failure to reach the agents or a source. */
    static final Duration RETRY = Duration.ofMinutes(5);

    /** How long a new leader waits for agents before it reports them as missing. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    private final Set<String> checking = new HashSet<>();

    /** The monotonic time before which a check that could not be recorded is not repeated, by cluster. */
    private final Map<String, Duration> retries = new HashMap<>();

    private Optional<Duration> leadsSince = Optional.empty();

    private final StateReader state;
    private final ClusterConfig config;
    private final CoordinatorMembers members;
    private final AgentRegistry agents;
    private final ReleaseWatches watches;
    private final Executor loop;
    private final Clock clock;

    public SourceChecks(
            StateReader state,
            ClusterConfig config,
            CoordinatorMembers members,
            AgentRegistry agents,
            ReleaseWatches watches,
            Executor loop,
            Clock clock) {
        this.state = state;
        this.config = config;
        this.members = members;
        this.agents = agents;
        this.watches = watches;
        this.loop = loop;
        this.clock = clock;
    }

    /** Call on every member. */
    public void tick() {
        if (!members.leads()) {
            leadsSince = Optional.empty();
            return;
        }
        leadsSince = leadsSince.or(() -> Optional.of(clock.passed()));
        config.inventory().clusters().stream()
                .filter(cluster -> due(cluster) && idle(cluster))
                .forEach(this::check);
    }

    /** Whether the agents have had time to find this leader, and no check of the cluster's source is in progress. */
    boolean idle(Inventory.Cluster cluster) {
        boolean waited = leadsSince
                .filter(since -> clock.passed().compareTo(since.plus(SETTLING)) > 0)
                .isPresent();
        return !checking.contains(cluster.name()) && (waited || allAgentsReport());
    }

    private boolean allAgentsReport() {
        return config.inventory().clusters().stream()
                .flatMap(cluster -> cluster.nodeNames().stream())
                .map(agents::node)
                .allMatch(node -> node.connected() && node.observation().isPresent());
    }

    private boolean due(Inventory.Cluster cluster) {
        Optional<Duration> every = config.releases().interval(cluster);
        if (every.isEmpty() || clock.passed().compareTo(retries.getOrDefault(cluster.name(), clock.passed())) < 0) {
            return false;
        }
        boolean recent = state.get()
                .registry()
                .watch(cluster)
                .filter(watch ->
                        !clock.now().isBefore(watch.checkedAt()) && clock.now().isBefore(nextCheck(watch, every.get())))
                .isPresent();
        // A check refreshes the nodes' package lists, which would disturb a rollout.
        return !recent
                && state.get()
                        .active(cluster.name())
                        .filter(r -> r.status().waitsSince().isEmpty())
                        .isEmpty();
    }

    private static Instant nextCheck(ReleaseWatch watch, Duration every) {
        return watch.checkedAt().plus(watch.problem().isEmpty() || every.compareTo(RETRY) < 0 ? every : RETRY);
    }

    private void check(Inventory.Cluster cluster) {
        checking.add(cluster.name());
        var unused = watches.check(cluster)
                .whenCompleteAsync(
                        (watch, failure) -> {
                            checking.remove(cluster.name());
                            if (failure != null && members.leads()) {
                                LOG.warn(
                                        "cannot record the releases of cluster {}: {}",
                                        cluster.name(),
                                        Futures.reason(failure));
                                retries.put(cluster.name(), clock.passed().plus(RETRY));
                            }
                        },
                        loop);
    }
}
