package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.SqlStep;
import dev.rota.coordinator.plan.mode.HopNotes;
import dev.rota.coordinator.plan.mode.SqlSchedule;
import dev.rota.coordinator.plan.mode.SqlSchedule.Item;
import dev.rota.coordinator.plan.mode.SqlSchedule.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Inserts the SQL steps of a hop into its batches. They run on the node whose backup has the dump, and after that backup. */
final class SqlLayout {
    private final Recipe recipe;
    private final Mode mode;
    private final List<Item> items;
    private final List<Batch> batches;
    private final SortedMap<Integer, List<Item>> automatic = new TreeMap<>();
    private final SortedMap<Integer, List<Item>> manual = new TreeMap<>();

    SqlLayout(Recipe recipe, Mode mode, SqlSchedule schedule, List<Batch> work) {
        this.recipe = recipe;
        this.mode = mode;
        this.items = schedule.items();
        this.batches = new ArrayList<>(work);
        for (Slot slot : Slot.values()) {
            List<Item> due =
                    items.stream().filter(i -> effective(i.slot()) == slot).toList();
            if (!due.isEmpty()) {
                insert(slot, due);
            }
        }
    }

    List<Batch> batches() {
        return List.copyOf(batches);
    }

    /** Whether it has placed the notes' statements, the manual ones included. */
    boolean placesStatements() {
        return !items.isEmpty();
    }

    /** The steps that Rota runs, for a hop whose first batch has this index in the plan. */
    List<SqlStep> steps(int first) {
        return automatic.entrySet().stream()
                .map(e -> new SqlStep(
                        first + e.getKey(),
                        e.getValue().stream().map(i -> i.statement().text()).toList(),
                        e.getValue().stream()
                                .map(i -> HopNotes.citation(i.finding()))
                                .distinct()
                                .toList()))
                .toList();
    }

    /** The manual statements, by the batch of the hop that waits for them. They follow the automatic ones they may depend on. */
    SortedMap<Integer, List<Item>> manual() {
        return manual;
    }

    private Slot effective(Slot slot) {
        if (mode == Mode.SOFT) {
            return slot == Slot.BEFORE ? slot : Slot.AFTER;
        }
        return slot == Slot.BEFORE && recipe.backsUpStopped() ? Slot.WITHOUT_OLD_NODES : slot;
    }

    private void insert(Slot slot, List<Item> due) {
        int at = switch (slot) {
            case BEFORE -> afterSharedBackup();
            case WITHOUT_OLD_NODES -> Math.max(after(Phase.STOP), after(Phase.BACKUP));
            case AFTER -> Math.max(after(Phase.VERIFY), after(Phase.UNDRAIN));
        };
        List<Item> own = due.stream().filter(i -> i.manual().isEmpty()).toList();
        if (!own.isEmpty()) {
            Phase phase = slot == Slot.BEFORE ? Phase.EXPAND : Phase.CONTRACT;
            PhaseSpec spec = recipe.installation().sql().orElseThrow();
            PlannedStep step = new PlannedStep(phase, PhaseSpec.On.SELF, spec.within(), true, spec.estimate(), false);
            batches.add(at, new Batch("run SQL", List.of(new Lane(node(), List.of(step))), slot == Slot.AFTER));
            automatic.put(at, own);
            at++;
        }
        manual.put(at, due.stream().filter(i -> i.manual().isPresent()).toList());
    }

    /** No safe point lies between the backup and the first drain: a backup repeated after a pause would dump the changed schema. */
    private int afterSharedBackup() {
        int backup = first(Phase.BACKUP);
        if (mode == Mode.SOFT) {
            splitOffBackup(backup);
        }
        Batch next = batches.get(backup + 1);
        batches.set(backup + 1, new Batch(next.title(), next.lanes(), false));
        return backup + 1;
    }

    private void splitOffBackup(int index) {
        Batch turn = batches.get(index);
        List<Lane> backups = turn.lanes().stream()
                .map(l -> new Lane(l.node(), l.steps().subList(0, 1)))
                .toList();
        List<Lane> rest = turn.lanes().stream()
                .map(l -> new Lane(l.node(), l.steps().subList(1, l.steps().size())))
                .toList();
        batches.set(index, new Batch("back up", backups, true));
        batches.add(index + 1, new Batch(turn.title(), rest, false));
    }

    /** The node that {@link Plan#sharedBackupNode} will name. */
    private String node() {
        return batches.get(first(mode == Mode.SOFT ? Phase.BACKUP : Phase.VERIFY))
                .lanes()
                .get(0)
                .node();
    }

    private int first(Phase phase) {
        return with(phase).min().orElseThrow();
    }

    private int after(Phase phase) {
        return with(phase).max().orElse(-1) + 1;
    }

    private IntStream with(Phase phase) {
        return IntStream.range(0, batches.size()).filter(i -> batches.get(i).has(phase));
    }
}
