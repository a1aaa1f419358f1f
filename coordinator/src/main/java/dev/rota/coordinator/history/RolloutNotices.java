package dev.rota.coordinator.history;

import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.internal.NoticeFacts;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a rollout that has succeeded did not test, or has left switched off. */
public final class RolloutNotices {
    private RolloutNotices() {}

    /** One sentence each. Nodes that report the same have one together. */
    public static List<String> of(RolloutState s) {
        if (!(s.status() instanceof RolloutStatus.Succeeded)) {
            return List.of();
        }
        // A later hop replaces or clears what an earlier one said.
        SortedMap<String, String> latest = new TreeMap<>();
        s.history().stream()
                .filter(r -> r.outcome() == StepReport.Outcome.DONE)
                .forEach(r -> r.facts().forEach((name, sentence) -> {
                    if (name.startsWith(NoticeFacts.PREFIX)) {
                        latest.put(name + " " + r.node(), sentence);
                    }
                }));
        return Stream.concat(
                        Stream.of(s.plan().monitoringPolicy().untested(), leftOut(s.plan())), latest.values().stream())
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .toList();
    }

    private static String leftOut(Plan plan) {
        List<String> places = DataInventory.uncovered(plan, Set.of()).stream()
                .map(DataPlace::described)
                .toList();
        boolean aboutBackup = plan.operation() instanceof Operation.Backup || DataInventory.restores(plan);
        return aboutBackup && !places.isEmpty() ? "the backup does not cover " + String.join(", ", places) : "";
    }
}
