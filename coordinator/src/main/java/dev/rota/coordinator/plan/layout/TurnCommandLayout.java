package dev.rota.coordinator.plan.layout;

import com.google.common.collect.Iterables;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Adds the operator's commands to the turns of a finished plan, whatever its operation. It adds no batch, so all indexes stay valid. */
public final class TurnCommandLayout {

    /** A node has a turn in a hop if it has one of these phases. */
    private static final Set<Phase> CHANGES = EnumSet.of(Phase.STOP, Phase.INSTALL, Phase.RELOAD, Phase.START);

    /** The first of these ends the time in which a stopped node has its release and data of before. */
    private static final Set<Phase> AFTER_STOP = EnumSet.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START);

    private final Plan plan;
    private final BiFunction<String, String, Duration> timeLimit;
    private final List<Map<String, List<PlannedStep>>> lanes = new ArrayList<>();

    private TurnCommandLayout(Plan plan, BiFunction<String, String, Duration> timeLimit) {
        this.plan = plan;
        this.timeLimit = timeLimit;
        for (Batch batch : plan.batches()) {
            Map<String, List<PlannedStep>> byNode = new TreeMap<>();
            batch.lanes().forEach(lane -> byNode.put(lane.node(), new ArrayList<>(lane.steps())));
            lanes.add(byNode);
        }
    }

    /**
     * The plan with the steps of its commands. Its options keep only the commands that have a step.
     *
     * @param timeLimit of a command, given the node and the command's name
     */
    public static Plan added(Plan plan, BiFunction<String, String, Duration> timeLimit) {
        return plan.options().commands().isEmpty() ? plan : new TurnCommandLayout(plan, timeLimit).added();
    }

    private Plan added() {
        for (PlannedHop hop : plan.hops()) {
            plan.members().forEach(member -> addToTurn(hop, member.node()));
        }
        List<Batch> batches = new ArrayList<>();
        for (int i = 0; i < lanes.size(); i++) {
            Batch batch = plan.batches().get(i);
            Map<String, List<PlannedStep>> steps = lanes.get(i);
            batches.add(new Batch(
                    batch.title(),
                    batch.lanes().stream()
                            .map(lane -> new Lane(lane.node(), Objects.requireNonNull(steps.get(lane.node()))))
                            .toList(),
                    batch.safePoint()));
        }
        TurnCommands used =
                plan.options().commands().only(phase -> batches.stream().anyMatch(batch -> batch.has(phase)));
        return plan.with(plan.options().withCommands(used)).withBatches(batches);
    }

    private void addToTurn(PlannedHop hop, String node) {
        List<List<PlannedStep>> turn = lanes.subList(hop.firstBatch(), plan.endOf(hop)).stream()
                .flatMap(batch -> Stream.ofNullable(batch.get(node)))
                .filter(lane -> indexOf(lane, Plan.TURN_PHASES) >= 0)
                .toList();
        if (turn.stream().allMatch(lane -> indexOf(lane, CHANGES) < 0)) {
            return;
        }
        if (turn.stream().anyMatch(lane -> indexOf(lane, Set.of(Phase.START)) >= 0)) {
            turn.stream()
                    .filter(lane -> indexOf(lane, AFTER_STOP) >= 0)
                    .findFirst()
                    .ifPresent(lane -> insert(lane, indexOf(lane, AFTER_STOP), node, Phase.WHILE_STOPPED));
        }
        insert(backupOfFullStop(hop, node).orElse(turn.get(0)), 0, node, Phase.BEFORE_TURN);
        List<PlannedStep> last = turn.get(turn.size() - 1);
        insert(last, last.size(), node, Phase.AFTER_TURN);
    }

    /** The node's lane in the batch that backs up all nodes while they serve. A command that fails there has stopped none of them. */
    private Optional<List<PlannedStep>> backupOfFullStop(PlannedHop hop, String node) {
        return lanes.subList(hop.firstBatch(), plan.endOf(hop)).stream()
                .takeWhile(batch -> batch.values().stream().allMatch(lane -> indexOf(lane, Plan.TURN_PHASES) < 0))
                .flatMap(batch -> Stream.ofNullable(batch.get(node)))
                .filter(lane -> hop.mode() == Mode.FULL_STOP && indexOf(lane, Set.of(Phase.BACKUP)) >= 0)
                .findFirst();
    }

    private void insert(List<PlannedStep> lane, int index, String node, Phase phase) {
        String name = plan.options().commands().name(phase);
        if (!name.isEmpty()) {
            boolean back = lane.stream().anyMatch(PlannedStep::back);
            lane.add(index, new PlannedStep(phase, On.SELF, timeLimit.apply(node, name), true, Optional.empty(), back));
        }
    }

    private static int indexOf(List<PlannedStep> lane, Set<Phase> phases) {
        return Iterables.indexOf(lane, step -> !step.undo() && phases.contains(step.phase()));
    }
}
