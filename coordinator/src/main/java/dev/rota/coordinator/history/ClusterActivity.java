package dev.rota.coordinator.history;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What rollouts are doing to a cluster, and what they last did.
 *
 * @param busy a rollout works on its nodes, has one out of service, or is held
 * @param change the newest rollout that has changed one of its nodes
 */
public record ClusterActivity(boolean busy, Optional<Change> change) {
    public static final ClusterActivity NONE = new ClusterActivity(false, Optional.empty());

    /** How long a change is watched closely, and is suspected of the failures that begin. */
    public static final Duration WATCH = Duration.ofHours(1);

    /** These can take hours, while the nodes serve as usual. */
    private static final Set<Phase> BACKGROUND = EnumSet.of(Phase.PREPARE_COPY, Phase.COPY, Phase.DRILL, Phase.CLEANUP);

    /** A rollout, and when it last worked on the product. */
    public record Change(RolloutState rollout, Instant at) {
        /** The nodes on which a turn has begun. */
        public Set<String> nodes() {
            return turns(rollout).map(StepRecord::node).collect(Collectors.toCollection(TreeSet::new));
        }

        public boolean recent(Instant now) {
            return Duration.between(at, now).abs().compareTo(WATCH) < 0;
        }
    }

    /** By cluster. The patch of a shared host counts for every cluster on it. */
    public static Map<String, ClusterActivity> of(CoordinatorState state) {
        Map<String, ClusterActivity> all = new TreeMap<>();
        for (RolloutState r : Lists.reverse(state.inOrder())) {
            for (String cluster : r.plan().clusters()) {
                ClusterActivity later = all.getOrDefault(cluster, NONE);
                // A rollout that has waited may make its change after newer ones.
                Optional<Change> newest = Optional.of(new Change(r, lastWork(r)))
                        .filter(own -> later.change
                                .map(other -> own.at.isAfter(other.at))
                                .orElse(true))
                        .filter(own -> changes(r))
                        .or(later::change);
                all.put(cluster, new ClusterActivity(later.busy || occupies(r), newest));
            }
        }
        return all;
    }

    private static boolean changes(RolloutState r) {
        Operation operation = r.plan().operation();
        boolean onlyReads = operation instanceof Operation.Backup && operation.keepsNodesInService();
        return !onlyReads
                && (r.status() instanceof RolloutStatus.Succeeded
                        || turns(r).findAny().isPresent());
    }

    /** Unlike {@link RolloutState#changed}, it reads the history once for all nodes. */
    private static Stream<StepRecord> turns(RolloutState r) {
        return r.history().stream().filter(step -> step.gate().isEmpty() && Plan.TURN_PHASES.contains(step.phase()));
    }

    private static Instant lastWork(RolloutState r) {
        return Lists.reverse(r.history()).stream()
                .filter(step ->
                        !BACKGROUND.contains(step.phase()) || step.gate().isPresent())
                .findFirst()
                .map(StepRecord::finishedAt)
                .orElse(r.startedAt());
    }

    private static boolean occupies(RolloutState r) {
        if (r.status().ended()) {
            return false;
        }
        if (r.status() instanceof RolloutStatus.Held
                || !r.facts().outOfService().isEmpty()) {
            return true;
        }
        return r.status().waitsSince().isEmpty() && !r.nodes().values().stream().allMatch(ClusterActivity::leftAlone);
    }

    private static boolean leftAlone(NodeState node) {
        return node instanceof NodeState.Waiting
                || (node instanceof NodeState.Working step && BACKGROUND.contains(step.phase()));
    }
}
