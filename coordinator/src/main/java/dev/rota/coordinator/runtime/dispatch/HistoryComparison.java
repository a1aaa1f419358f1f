package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.Contradiction;
import dev.rota.coordinator.domain.data.DataReconciler;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.StepHistory;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the steps that an agent remembers with the journal. Either may have been reverted to an earlier copy. */
public final class HistoryComparison {
    private static final Set<Phase> CHANGES =
            EnumSet.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.CONTRACT, Phase.FINALIZE);

    private final String node;
    private final LiveNode agent;
    private final StepHistory history;
    private final List<RolloutState> rollouts;

    /** {@code rollouts} are those of the node's cluster, oldest first. */
    public HistoryComparison(String node, LiveNode agent, List<RolloutState> rollouts) {
        this.node = node;
        this.agent = agent;
        this.history = agent.history().filter(h -> agent.connected()).orElse(StepHistory.getDefaultInstance());
        this.rollouts = rollouts;
    }

    /** Reports the differences that concern the data of an idle cluster. */
    public void report(CoordinatorState state, Inventory.Cluster cluster, ClusterData data, DataReconciler record) {
        String position = history.getHighestRollout() + "/" + history.getStepsCount();
        Optional<Instant> replaced = state.registry().inventory().replacedAt(node);
        forgotten(replaced.orElse(Instant.MIN))
                .filter(step -> changedSinceSnapshot(data))
                .ifPresent(step -> record.contradict(
                        node,
                        position + " lacks " + step,
                        new Contradiction(Contradiction.Kind.MACHINE, revertedBefore(node, step)),
                        List.of(node)));

        List<StepKey> lost = history.getStepsList().stream()
                .filter(step -> isLost(state, cluster.name(), data, step))
                .map(step -> StepCodec.key(step.getId()))
                .toList();
        if (lost.isEmpty()) {
            return;
        }
        // An agent lists only its last rollout.
        String id = lost.get(0).rolloutId();
        long number = RolloutNumbers.of(id);
        boolean more = state.rollout(id).isEmpty()
                && number > 1
                && state.inOrder().stream()
                        .noneMatch(r -> RolloutNumbers.of(r.id()) == number - 1
                                && r.status() instanceof RolloutStatus.Succeeded);
        List<Phase> changes = lost.stream()
                .map(StepKey::phase)
                .filter(CHANGES::contains)
                .distinct()
                .toList();
        if (more || !changes.isEmpty()) {
            String phases = changes.isEmpty()
                    ? "steps"
                    : changes.stream().map(Phase::label).collect(Collectors.joining(", "));
            String evidence = "the agent of " + node + " has run " + phases + " in rollout " + id
                    + ", which the coordinator has lost" + (more ? ", perhaps with earlier rollouts" : "");
            record.contradict(
                    node, position, new Contradiction(Contradiction.Kind.JOURNAL, evidence), cluster.nodeNames());
        }
    }

    static String revertedBefore(String node, StepKey forgotten) {
        return "the machine of " + node + " was reverted to a time before its step " + forgotten;
    }

    /** The agent's last step of the plans made since that time, if its disk is from before that step. An emptied job directory is no such proof. */
    Optional<StepKey> forgotten(Instant since) {
        Set<StepKey> listed = history.getStepsList().stream()
                .map(step -> StepCodec.key(step.getId()))
                .collect(Collectors.toSet());
        for (int i = rollouts.size() - 1; i >= 0 && agent.historyAt().isPresent(); i--) {
            RolloutState r = rollouts.get(i);
            // The preview of a remedy adds steps that have not run yet.
            List<StepRecord> ran = r.history().stream()
                    .filter(step -> step.executor().equals(node) && reported(step))
                    .filter(step -> step.startedAt().isBefore(agent.historyAt().get()))
                    .toList();
            if (!ran.isEmpty()) {
                StepRecord last = ran.get(ran.size() - 1);
                boolean earlier = listed.isEmpty()
                        ? history.hasEmptyForMs()
                                && agent.historyAt()
                                        .get()
                                        .minusMillis(history.getEmptyForMs())
                                        .isBefore(ran.get(0).startedAt())
                        : history.getHighestRollout() < RolloutNumbers.of(r.id())
                                || ran.stream().anyMatch(step -> listed.contains(step.key(r.id())));
                return Optional.of(last.key(r.id()))
                        .filter(key -> earlier
                                && !listed.contains(key)
                                && r.plan().createdAt().isAfter(since));
            }
        }
        return Optional.empty();
    }

    private static boolean reported(StepRecord step) {
        return step.gate().isEmpty() && !step.unknown() && step.outcome() != StepReport.Outcome.REFUSED;
    }

    /** A snapshot from after the last change has the recorded data, unless a release was changed without a rollout. */
    private boolean changedSinceSnapshot(ClusterData data) {
        Stream<Version> versions = Stream.concat(
                data.installed().values().stream(),
                Stream.concat(data.shared().stream(), data.node(node).stream()).map(DataState::version));
        return versions.distinct().count() > 1
                || rollouts.stream()
                        .filter(r -> RolloutNumbers.of(r.id()) >= history.getHighestRollout())
                        .flatMap(r -> r.history().stream())
                        .anyMatch(step -> CHANGES.contains(step.phase()));
    }

    /** A rollout that has merely left the history is older than the record, or than the rollouts that remain. */
    private boolean isLost(CoordinatorState state, String cluster, ClusterData data, AcceptedStep step) {
        String id = step.getId().getRolloutId();
        long number = RolloutNumbers.of(id);
        Optional<RolloutState> known = state.rollout(id);
        if (!id.equals(cluster + "-" + number) || rollouts.stream().anyMatch(r -> RolloutNumbers.of(r.id()) > number)) {
            return false;
        }
        if (known.isPresent()) {
            return RestoreCheck.isMissing(known.get(), step);
        }
        return state.rollouts().keySet().stream().allMatch(other -> RolloutNumbers.of(other) < number)
                || ExecutionTokens.decidedAt(step.getToken())
                        .filter(at -> at.isAfter(data.at())
                                && state.inOrder().stream()
                                        .anyMatch(r -> r.startedAt().isBefore(at)))
                        .isPresent();
    }
}
