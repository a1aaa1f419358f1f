package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.ListBackups;
import dev.rota.wire.agent.v1.RepositoryCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Asks the agents for the copies of their backups, and keeps the answers for the metrics. Each list also tells the agent which backups a
 * rollback can fetch. One node checks each repository. Thread-safe.
 */
public final class CopyMonitor {
    private static final Duration EVERY = Duration.ofHours(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    /** After a failover, the nodes must not all read the repository at once. */
    private static final int MAX_PENDING = 4;

    private static final Duration CHECK_EVERY = Duration.ofDays(1);

    /** The clusters of one request of an operator share a check. */
    private static final Duration SAME_REQUEST = Duration.ofSeconds(1);

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final AgentQueries queries;
    private final Clock clock;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    private final Map<Place, RepositoryCheck> checks = new ConcurrentHashMap<>();
    private final Map<Place, Instant> checkRequested = new HashMap<>();
    private volatile Function<Boolean, Optional<String>> coordinator = expected -> Optional.empty();

    private record Answer(String repository, Optional<BackupList> list, Instant due) {}

    /** A repository. One that is a directory is another on each host. */
    private record Place(String repository, String host) {}

    public CopyMonitor(
            StateReader state, ClusterConfig config, AgentRegistry agents, AgentQueries queries, Clock clock) {
        this.state = state;
        this.config = config;
        this.agents = agents;
        this.queries = queries;
        this.clock = clock;
    }

    /** Asks these nodes of a cluster for their backups and copies now. */
    public CompletableFuture<SortedMap<String, BackupList>> list(String cluster, List<String> nodes) {
        return ask(cluster, nodes, ListBackups.newBuilder());
    }

    /** The same, after a new check of the repository, unless that takes long. */
    public CompletableFuture<SortedMap<String, BackupList>> listChecked(String cluster, List<String> nodes) {
        Map<Boolean, List<String>> checking = nodes.stream()
                .collect(Collectors.partitioningBy(
                        node -> agents.node(node).connected() && claimCheck(cluster, node, SAME_REQUEST)));
        return ask(
                        cluster,
                        checking.getOrDefault(true, List.of()),
                        ListBackups.newBuilder().setCheckAfterSeconds(0))
                .thenCombine(list(cluster, checking.getOrDefault(false, List.of())), (some, others) -> {
                    SortedMap<String, BackupList> all = new TreeMap<>(some);
                    all.putAll(others);
                    return all;
                });
    }

    /** Whether this node is to check its repository, because no other was asked to within that time. */
    private synchronized boolean claimCheck(String cluster, String node, Duration within) {
        Place place = place(cluster, node);
        boolean due =
                !checkRequested.getOrDefault(place, Instant.EPOCH).plus(within).isAfter(clock.now());
        if (due) {
            checkRequested.put(place, clock.now());
        }
        return due;
    }

    private Place place(String cluster, String node) {
        String repository = config.copies(cluster).map(CopyPolicy::repository).orElse("");
        boolean local = repository.startsWith("/") || repository.startsWith("local:");
        return new Place(
                repository,
                config.inventory().cluster(cluster).filter(any -> local).stream()
                        .flatMap(found -> found.nodes().stream())
                        .filter(member -> member.name().equals(node))
                        .map(Inventory.Node::hostName)
                        .findFirst()
                        .orElse(""));
    }

    private RepositoryCheck check(String cluster, String node) {
        return checks.getOrDefault(place(cluster, node), RepositoryCheck.getDefaultInstance());
    }

    private CompletableFuture<SortedMap<String, BackupList>> ask(
            String cluster, List<String> nodes, ListBackups.Builder request) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(new TreeMap<>());
        }
        String repository = config.copies(cluster).map(CopyPolicy::repository).orElse("");
        return queries.backups(nodes, request.setRepository(repository).build()).thenApply(lists -> {
            for (String node : nodes) {
                Optional<BackupList> list = Optional.ofNullable(lists.get(node));
                boolean listed = list.filter(
                                found -> found.getRepositoryProblem().isEmpty())
                        .isPresent();
                list.filter(BackupList::hasCheck)
                        .ifPresent(found -> checks.merge(
                                place(cluster, node),
                                found.getCheck(),
                                BinaryOperator.maxBy(Comparator.comparing(
                                        (RepositoryCheck check) -> TimeCodec.instant(check.getAt())))));
                answers.put(node, new Answer(repository, list, clock.now().plus(listed ? EVERY : AFTER_FAILURE)));
            }
            return lists;
        });
    }

    /** Sets what knows why the coordinator's own copy is missing or old, given whether nodes have copies. */
    public void watchCoordinator(Function<Boolean, Optional<String>> problem) {
        coordinator = problem;
    }

    public Optional<String> coordinatorProblem() {
        return coordinator.apply(config.inventory().clusters().stream()
                .anyMatch(cluster -> config.copies(cluster.name()).isPresent()));
    }

    /** Asks the nodes whose answers are outdated, as after a rollout or a new connection. */
    public void poll() {
        for (Inventory.Cluster cluster : config.inventory().clusters()) {
            boolean backsUp = config.recipes()
                    .find(cluster.recipe())
                    .filter(recipe -> recipe.phases().containsKey(Phase.BACKUP))
                    .isPresent();
            config.copies(cluster.name())
                    .filter(any -> backsUp)
                    .ifPresent(policy -> cluster.nodeNames().forEach(node -> poll(cluster.name(), node, policy)));
        }
    }

    private void poll(String cluster, String node, CopyPolicy policy) {
        Answer last = answers.get(node);
        boolean working = state.get()
                .active(cluster)
                .filter(rollout -> rollout.status().waitsSince().isEmpty())
                .isPresent();
        if (working || !agents.node(node).connected()) {
            answers.computeIfPresent(node, (name, old) -> new Answer(old.repository(), old.list(), Instant.MIN));
        } else if ((last == null
                        || !last.repository().equals(policy.repository())
                        || last.due().isBefore(clock.now()))
                && pending.size() < MAX_PENDING
                && pending.add(node)) {
            ListBackups.Builder request = ListBackups.newBuilder();
            RepositoryCheck check = check(cluster, node);
            // A failed check is repeated sooner, so that its finding ends after a repair.
            Duration every = check.getDamage().isEmpty() ? CHECK_EVERY : EVERY;
            if (TimeCodec.instant(check.getAt()).plus(every).isBefore(clock.now())
                    && claimCheck(cluster, node, EVERY)) {
                request.setCheckAfterSeconds((int) every.toSeconds());
            }
            var unused = ask(cluster, List.of(node), request).whenComplete((lists, failure) -> pending.remove(node));
        }
    }

    /** What these nodes have last listed. */
    public SortedMap<String, BackupList> known(List<String> nodes) {
        SortedMap<String, BackupList> lists = new TreeMap<>();
        for (String node : nodes) {
            Optional.ofNullable(answers.get(node)).flatMap(Answer::list).ifPresent(list -> lists.put(node, list));
        }
        return lists;
    }

    /** Empty if the cluster has no repository, or the node's agent has not answered. */
    public Optional<CopyStatus> status(String cluster, String node) {
        return config.copies(cluster)
                .flatMap(policy -> Optional.ofNullable(answers.get(node))
                        .filter(answer -> answer.repository().equals(policy.repository()))
                        .flatMap(Answer::list)
                        .map(list -> CopyStatus.of(
                                node,
                                policy,
                                list,
                                check(cluster, node),
                                state.get().inOrder(),
                                clock.now())));
    }
}
