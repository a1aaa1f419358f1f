package dev.rota.coordinator.runtime.agents;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.wire.agent.v1.BackupCopy;
import dev.rota.wire.agent.v1.BackupList;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks the agents for the copies of their backups, and keeps the answers for the metrics. Each list also tells the agent which backups a
 * rollback can fetch. Thread-safe.
 */
public final class CopyMonitor {
    private static final Duration EVERY = Duration.ofHours(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    /** After a failover, the nodes must not all read the repository at once. */
    private static final int MAX_PENDING = 4;

    private final StateReader state;
    private final ClusterConfig config;
    private final AgentRegistry agents;
    private final AgentQueries queries;
    private final Clock clock;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Set<String> pending = ConcurrentHashMap.newKeySet();

    private record Answer(String repository, Optional<BackupList> list, Instant due) {}

    /**
     * The state of a node's copies.
     *
     * @param newest when the backup of its newest copy was made
     * @param problem why its copies are missing or old, as a sentence about the node
     */
    public record Status(Optional<Instant> newest, Optional<String> problem) {}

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
        String repository = config.copies(cluster).map(CopyPolicy::repository).orElse("");
        return queries.backups(nodes, repository).thenApply(lists -> {
            for (String node : nodes) {
                Optional<BackupList> list = Optional.ofNullable(lists.get(node));
                boolean listed = list.filter(
                                found -> found.getRepositoryProblem().isEmpty())
                        .isPresent();
                answers.put(node, new Answer(repository, list, clock.now().plus(listed ? EVERY : AFTER_FAILURE)));
            }
            return lists;
        });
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
            var unused = list(cluster, List.of(node)).whenComplete((lists, failure) -> pending.remove(node));
        }
    }

    /** Empty if the cluster has no repository, or the node's agent has not answered. */
    public Optional<Status> status(String cluster, String node) {
        return config.copies(cluster)
                .flatMap(policy -> Optional.ofNullable(answers.get(node))
                        .filter(answer -> answer.repository().equals(policy.repository()))
                        .flatMap(Answer::list)
                        .map(list -> status(cluster, node, policy, list)));
    }

    private Status status(String cluster, String node, CopyPolicy policy, BackupList list) {
        Optional<Instant> newest = list.getCopiesList().stream()
                .filter(copy -> !copy.getForeign())
                .map(BackupCopy::getBackup)
                .map(backup -> TimeCodec.instant(backup.getAt()))
                .max(Comparator.naturalOrder());
        Optional<RolloutState> uncopied = endedBeforeCopy(state.get().inOrder(), cluster, node);
        String problem;
        if (!list.getRepositoryProblem().isEmpty()) {
            problem = node + " cannot read its repository: " + list.getRepositoryProblem();
        } else if (!list.getCopyFailure().isEmpty()) {
            problem = "copying the backups of " + node + " off the host fails: " + list.getCopyFailure();
        } else if (uncopied.isPresent()) {
            problem = "the latest backup of " + node + " was not copied off the host: rollout "
                    + uncopied.get().id() + " ended before its copy";
        } else if (newest.isEmpty()) {
            problem = node + " has no copy of a backup in " + policy.repository();
        } else if (newest.get().plus(policy.maxAge()).isBefore(clock.now())) {
            problem = "the newest copy of " + node + " is of " + newest.get().truncatedTo(ChronoUnit.SECONDS)
                    + ", and older than max_age (" + Text.duration(policy.maxAge()) + ")";
        } else {
            problem = "";
        }
        return new Status(newest, Optional.of(problem).filter(text -> !text.isEmpty()));
    }

    /** The last rollout that backed the node up for a copy, if it ended before that step. The agent knows only of the copies that it began. */
    private static Optional<RolloutState> endedBeforeCopy(List<RolloutState> rollouts, String cluster, String node) {
        return Lists.reverse(rollouts).stream()
                .filter(r -> r.plan().cluster().equals(cluster)
                        && r.plan().nodesWith(Phase.COPY).contains(node))
                .filter(r -> r.historyOf(node).stream().anyMatch(StepRecord::madeBackup))
                .findFirst()
                .filter(r -> r.status().ended() && r.attempts(node, Phase.COPY) == 0);
    }
}
