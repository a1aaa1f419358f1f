package dev.rota.coordinator.history;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.internal.NoticeFacts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a rollout that has ended did not test, has left switched off, or has dropped. */
public final class RolloutNotices {
    private RolloutNotices() {}

    /** One sentence each. Nodes that report the same have one together. */
    public static List<String> of(RolloutState s) {
        if (!(s.status() instanceof RolloutStatus.Succeeded)) {
            return droppedFixes(s).stream().toList();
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
                        Stream.of(
                                droppedFixes(s).orElse(""),
                                s.plan().monitoringPolicy().untested(),
                                leftOut(s.plan())),
                        latest.values().stream())
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .toList();
    }

    /** The hot fixes of the nodes that an ended rollout has changed. Whether a node's rollback returns its fix depends on the product. */
    public static Optional<String> droppedFixes(RolloutState s) {
        DroppedFixes dropped = DroppedFixes.of(s.plan())
                .only(fix -> s.historyOf(fix.node()).stream().anyMatch(RolloutNotices::replacesCode));
        boolean certain = s.status() instanceof RolloutStatus.Succeeded;
        return dropped.isEmpty() || !s.status().ended()
                ? Optional.empty()
                : Optional.of("it " + (certain ? "has" : "may have") + " dropped these hot fixes: " + dropped.text());
    }

    private static boolean replacesCode(StepRecord step) {
        return step.gate().isEmpty()
                && step.outcome() != StepReport.Outcome.REFUSED
                && Set.of(Phase.STOP, Phase.INSTALL, Phase.START).contains(step.phase());
    }

    private static String leftOut(Plan plan) {
        List<String> places = DataInventory.uncovered(plan, Set.of()).stream()
                .map(DataPlace::described)
                .toList();
        boolean aboutBackup = plan.operation() instanceof Operation.Backup || DataInventory.restores(plan);
        return aboutBackup && !places.isEmpty() ? "the backup does not cover " + String.join(", ", places) : "";
    }
}
