package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reversibility;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Determines whether a hop can still be rolled back, given its rollback path and progress. */
public final class RollbackFeasibility {
    private RollbackFeasibility() {}

    /**
     * After these phases of the hop.
     *
     * @param done phases that were done, or at least begun, on any node
     */
    public static Reversibility after(Plan plan, PlannedHop hop, Collection<Phase> done) {
        return !hop.rollbackPath().obstacle().isEmpty() && done.contains(Phase.INSTALL)
                ? Reversibility.IRREVERSIBLE
                : ofData(plan, hop, done);
    }

    /** The same, provided that the old release can be installed. */
    public static Reversibility ofData(Plan plan, PlannedHop hop, Collection<Phase> done) {
        boolean contracted = done.contains(Phase.CONTRACT) && plan.runsSql(hop);
        boolean touched = done.contains(Phase.START) || done.contains(Phase.MIGRATE) || done.contains(Phase.RESTORE);
        if (!contracted && (!touched || !dataOutgrown(hop, done))) {
            return Reversibility.REVERSIBLE;
        }
        return backsUp(plan, hop) && back(hop, Phase.RESTORE) ? Reversibility.WITH_RESTORE : Reversibility.IRREVERSIBLE;
    }

    /** After each batch of the plan, going back to where its hop began. */
    public static List<Reversibility> afterEachBatch(Plan plan) {
        Reversibility[] all = new Reversibility[plan.batches().size()];
        for (PlannedHop hop : plan.hops()) {
            Set<Phase> done = EnumSet.noneOf(Phase.class);
            for (int b = hop.firstBatch(); b < plan.endOf(hop); b++) {
                plan.batches().get(b).lanes().forEach(l -> l.steps().forEach(s -> done.add(s.phase())));
                all[b] = after(plan, hop, done);
            }
        }
        return List.of(all);
    }

    /** Whether the old release may not be able to go on with the data. Where nodes took turns, it ran beside the new one. */
    private static boolean dataOutgrown(PlannedHop hop, Collection<Phase> done) {
        boolean finals =
                hop.undo().stream().anyMatch(u -> !u.possible() && u.cited().isPresent());
        boolean migrated = done.contains(Phase.MIGRATE) && !back(hop, Phase.MIGRATE);
        return finals || (!hop.rollbackPath().readsNewerData() && (migrated || hop.mode() == Mode.FULL_STOP));
    }

    private static boolean back(PlannedHop hop, Phase phase) {
        return hop.rollbackPath().steps().stream().anyMatch(s -> s.phase() == phase);
    }

    private static boolean backsUp(Plan plan, PlannedHop hop) {
        return plan.batches().subList(hop.firstBatch(), plan.endOf(hop)).stream()
                .flatMap(b -> b.lanes().stream())
                .flatMap(l -> l.steps().stream())
                .anyMatch(s -> s.phase() == Phase.BACKUP);
    }
}
