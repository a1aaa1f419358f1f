package dev.rota.coordinator.plan.data;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What a plan says about the sizes of its backups. They change all the time, and do not make a plan stale. */
public final class PlannedRoom {
    private static final String KEY = "the room for the backups";

    /** Less data is not worth a line. */
    private static final long NOTABLE_BYTES = 1 << 20;

    /** For a recipe that has no estimate of its own. */
    private static final Duration EMPTY_BACKUP = Duration.ofSeconds(1);

    private PlannedRoom() {}

    /**
     * An agent's measurement.
     *
     * @param needs the room that is needed and free on each file system
     * @param backup what the files add to the duration of the backup
     * @param unknown why nothing was measured; otherwise empty
     */
    public record Sizes(long bytes, String needs, boolean cloned, Duration backup, String unknown) {}

    public static boolean isEntry(String key) {
        return key.equals(KEY);
    }

    public static List<String> sentences(Plan plan) {
        return plan.basis().getOrDefault(KEY, "").lines().toList();
    }

    /** The plan with these sizes, by node. Its id is cleared. */
    public static Plan recorded(Plan plan, PhaseSpec backup, SortedMap<String, Sizes> nodes) {
        SortedMap<String, Sizes> notable = new TreeMap<>(nodes);
        notable.values()
                .removeIf(sizes ->
                        sizes.bytes() < NOTABLE_BYTES && sizes.unknown().isEmpty());
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        if (!notable.isEmpty()) {
            basis.put(KEY, String.join("\n", describe(notable)));
        }
        List<Batch> batches = plan.batches().stream()
                .map(batch -> new Batch(
                        batch.title(),
                        batch.lanes().stream()
                                .map(lane -> timed(lane, backup, Optional.ofNullable(notable.get(lane.node()))))
                                .toList(),
                        batch.safePoint()))
                .toList();
        return plan.withId("").withBasis(basis).withBatches(batches);
    }

    private static List<String> describe(SortedMap<String, Sizes> nodes) {
        List<String> sentences = new ArrayList<>();
        List<String> measured = those(nodes, sizes -> sizes.unknown().isEmpty());
        nodes.entrySet().stream()
                .filter(node -> node.getValue().unknown().isEmpty())
                .max(Comparator.comparingLong(node -> node.getValue().bytes()))
                .ifPresent(most -> sentences.add(most.getKey() + (measured.size() > 1 ? ", which has the most," : "")
                        + " backs up " + Text.size(most.getValue().bytes()) + " of files, and needs "
                        + most.getValue().needs()));
        List<String> cloning = those(nodes, Sizes::cloned);
        if (!cloning.isEmpty()) {
            sentences.add("files are cloned on " + NameLists.text(cloning)
                    + ", which protects them against this rollout, but not against the loss of their disk");
        }
        List<String> unknown = those(nodes, sizes -> !sizes.unknown().isEmpty());
        nodes.values().stream()
                .map(Sizes::unknown)
                .filter(cause -> !cause.isEmpty())
                .findFirst()
                .ifPresent(cause -> sentences.add("the size on " + NameLists.text(unknown) + " is unknown (" + cause
                        + "), so the room is checked only when the rollout begins"));
        return sentences.stream()
                .map(text -> text.replaceAll("\\p{Cntrl}", " "))
                .toList();
    }

    private static List<String> those(SortedMap<String, Sizes> nodes, Predicate<Sizes> test) {
        return nodes.entrySet().stream()
                .filter(node -> test.test(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A duration that an earlier rollout has measured is better than one from the sizes. */
    private static Lane timed(Lane lane, PhaseSpec backup, Optional<Sizes> sizes) {
        Optional<Duration> estimate = sizes.filter(known -> known.unknown().isEmpty())
                .map(known -> backup.estimate().orElse(EMPTY_BACKUP).plus(known.backup()));
        return new Lane(
                lane.node(),
                lane.steps().stream()
                        .map(step -> estimate.isPresent() && isUnmeasuredBackup(step, backup)
                                ? new PlannedStep(
                                        step.phase(), step.on(), step.within(), step.acts(), estimate, step.back())
                                : step)
                        .toList());
    }

    private static boolean isUnmeasuredBackup(PlannedStep step, PhaseSpec backup) {
        return step.phase() == Phase.BACKUP && !step.undo() && step.estimate().equals(backup.estimate());
    }
}
