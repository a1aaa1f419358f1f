package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The progress of a hop, on all nodes or on one.
 *
 * @param phases the phases that have started; a failed step may have had its effect
 * @param changed nodes whose release or data it may have changed, and that were not rolled back
 * @param backedUp nodes with a verified backup
 * @param drained nodes of the whole cluster that have begun one of {@link #TAKES_OUT}, and were not rolled back
 */
public record HopProgress(Set<Phase> phases, Set<String> changed, Set<String> backedUp, Set<String> drained) {
    /** The phases that change a node's release or data. */
    public static final List<Phase> CHANGES = List.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START);

    /** The phases with which a node may have handed its role over. A stopped node's turn has no drain. */
    public static final List<Phase> TAKES_OUT = List.of(Phase.DRAIN, Phase.STOP);

    /** The progress once these batches have succeeded. */
    public static HopProgress after(List<Plan.Batch> batches) {
        HopProgress progress =
                new HopProgress(EnumSet.noneOf(Phase.class), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        batches.forEach(progress::include);
        return progress;
    }

    void include(Plan.Batch batch) {
        for (Plan.Lane lane : batch.lanes()) {
            for (Plan.PlannedStep step : lane.steps()) {
                phases.add(step.phase());
                if (step.phase() == Phase.BACKUP) {
                    backedUp.add(lane.node());
                } else if (CHANGES.contains(step.phase())) {
                    changed.add(lane.node());
                } else if (TAKES_OUT.contains(step.phase())) {
                    drained.add(lane.node());
                }
            }
        }
    }

    /** Whether the new release may have written to the data. */
    public boolean touchedData() {
        return phases.contains(Phase.START) || phases.contains(Phase.MIGRATE) || phases.contains(Phase.RESTORE);
    }
}
