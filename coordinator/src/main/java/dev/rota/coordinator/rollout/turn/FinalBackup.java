package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The backup that an upgrade takes when all nodes have stopped. It is outdated if the old release serves again, after a reboot or because
 * an operator starts it during a hold (safety rule 43).
 *
 * @param batch the index of its batch
 */
public record FinalBackup(RolloutState state, int batch) {
    /** Empty unless the rollout has reached such a backup, and the new release has not touched the data. */
    public static Optional<FinalBackup> of(RolloutState s) {
        boolean upgradesInFullStop = s.plan().operation() instanceof Operation.Upgrade
                && s.hop().mode() == Mode.FULL_STOP
                && s.rollbacks().isEmpty()
                && s.currentBatch().filter(current -> !current.undoes()).isPresent();
        if (!upgradesInFullStop) {
            return Optional.empty();
        }
        int backup = last(s, Phase.BACKUP);
        boolean reached = backup > last(s, Phase.STOP) && backup <= s.batch();
        return reached && !anyHasBegun(s, Phase.MIGRATE, Phase.RESTORE, Phase.START)
                ? Optional.of(new FinalBackup(s, backup))
                : Optional.empty();
    }

    /** Whether the observation shows the old release serving after a part of this backup that still counts. */
    public boolean isOutdatedBy(NodeObservation o) {
        boolean serves = state.nodes().containsKey(o.node())
                && o.healthy()
                && o.version().equals(Optional.of(state.versionBefore(o.node())));
        return serves
                && new ExpectedNode(state, o.node()).restarted(o).isPresent()
                && nodes().stream()
                        .filter(state.facts().backedUp()::contains)
                        .flatMap(node -> state.backupOf(node).stream())
                        .anyMatch(made -> made.batch() == batch && o.at().isAfter(made.finishedAt()));
    }

    /** The state in which this backup no longer counts. */
    public RolloutState outdated() {
        NodeFacts facts = state.facts();
        for (String node : nodes()) {
            facts = facts.notBackedUp(node);
        }
        return state.with(facts);
    }

    /** Whether the rollout is past this backup although it no longer counts. */
    public boolean isDue() {
        return batch < state.batch()
                && nodes().stream()
                        .anyMatch(node -> state.backupOf(node).isPresent()
                                && !state.facts().backedUp().contains(node));
    }

    /** A backup can include installed files, which would no longer be those of the old release. */
    public boolean canBeRepeated() {
        return nodes().stream()
                .flatMap(node -> state.historyOf(node).stream())
                .noneMatch(step -> step.batch() > batch
                        && step.phase() == Phase.INSTALL
                        && step.outcome() == StepReport.Outcome.DONE);
    }

    /** The state in which this backup is next. */
    public RolloutState repeated() {
        RolloutState s = outdated().withBatch(batch);
        for (String node : s.nodes().keySet()) {
            s = s.with(node, nodes().contains(node) ? new NodeState.Ready(0) : new NodeState.Waiting());
        }
        return s;
    }

    private List<String> nodes() {
        return state.plan().batches().get(batch).lanes().stream()
                .map(Plan.Lane::node)
                .toList();
    }

    /** A node that has left changes only its own files. */
    private static boolean anyHasBegun(RolloutState s, Phase... phases) {
        return Stream.of(phases)
                .anyMatch(phase -> s.nodes().keySet().stream()
                        .anyMatch(node ->
                                s.begun(node, phase) && !s.facts().left().contains(node)));
    }

    private static int last(RolloutState s, Phase phase) {
        return IntStream.range(s.hop().firstBatch(), s.plan().endOf(s.hop()))
                .filter(i -> s.plan().batches().get(i).has(phase))
                .max()
                .orElse(-1);
    }
}
