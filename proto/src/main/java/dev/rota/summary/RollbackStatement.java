package dev.rota.summary;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RollbackClaim;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Undo;
import java.util.List;
import java.util.Optional;

/** States in one sentence whether a plan's change can be rolled back, and at what cost. */
public final class RollbackStatement {
    private RollbackStatement() {}

    /** Whether the plan is itself a rollback or a restore. What it loses is listed among its warnings. */
    public static boolean recovers(Plan plan) {
        return !plan.getRollbackOf().isEmpty() || !plan.getRestores().isEmpty() || plan.getRejoinsCount() > 0;
    }

    /** The statement; of a plan that {@link #recovers}, whether it keeps the data. Empty if there is nothing to say. */
    public static String of(Plan plan) {
        List<Undo> notes = plan.getHopsList().stream()
                .flatMap(hop -> hop.getUndoList().stream())
                .toList();
        boolean lossless = notes.stream().allMatch(Undo::getPossible);
        if (recovers(plan)) {
            String kept = evidence(plan)
                    .map(source -> "stays in place; " + RollbackClaim.of(source, plan.getTo()))
                    .orElse("kept");
            return notes.isEmpty() ? "" : lossless ? kept : "not all is kept; see the warnings";
        }
        return switch (OperationKind.of(plan.getOperation()).orElse(OperationKind.UPGRADE)) {
            case UPGRADE -> ofUpgrade(plan);
            case PATCH -> "not possible: packages are never downgraded";
            case SELF_UPGRADE -> "not possible: " + plan.getRollbackObstacle();
            case RECONFIGURE ->
                notes.stream().map(Undo::getSentence).findFirst().orElse("");
            case RESTART, BACKUP -> "not needed: the release and the data do not change";
            case RELOAD ->
                lossless
                        ? "possible by reloading the previous modules"
                        : "not possible with Rota: "
                                + notes.stream()
                                        .filter(note -> !note.getPossible())
                                        .map(Undo::getSentence)
                                        .findFirst()
                                        .orElse("");
            case ROLLBACK, RESTORE, REPAIR, FINALIZE -> "";
        };
    }

    private static String ofUpgrade(Plan plan) {
        if (!plan.getRollbackObstacle().isEmpty()) {
            return "not possible once " + plan.getTo() + " is installed: " + plan.getRollbackObstacle();
        }
        Optional<Batch> irreversible = first(plan, "irreversible");
        boolean finalizes = irreversible.stream()
                .flatMap(batch -> batch.getLanesList().stream())
                .anyMatch(lane -> lane.getPhasesList().contains("finalize"));
        if (irreversible.isPresent() && !finalizes) {
            return "not possible with Rota once the batch '"
                    + irreversible.get().getTitle() + "' starts";
        }
        String limit = finalizes || !plan.getFinalization().isEmpty() ? ", until finalize begins" : "";
        String statement = first(plan, "with-restore").isPresent()
                ? ofRestore(plan) + limit
                : "possible without a restore" + limit + "; "
                        + RollbackClaim.of(evidence(plan).orElse("unproven"), plan.getFrom());
        return plan.getFromInCatalogue()
                ? statement
                : statement + "; it needs " + plan.getFrom() + " on the nodes' disks or added to the catalogue";
    }

    private static String ofRestore(Plan plan) {
        List<String> unaccepted = DataStatement.unaccepted(plan);
        if (!unaccepted.isEmpty()) {
            return "not promised: the backup does not cover " + String.join(", ", unaccepted)
                    + "; back that up yourself, because a rollback of the rest needs 'rota data accept'";
        }
        return plan.getUnrestoredCount() == 0
                ? "possible only from the backup, which loses the data written since"
                : "only in part: it does not restore " + String.join(", ", plan.getUnrestoredList())
                        + "; the rest loses the data written since the backup";
    }

    private static Optional<String> evidence(Plan plan) {
        return PlanSummary.weakest(plan, Hop::getRollbackEvidence);
    }

    private static Optional<Batch> first(Plan plan, String reversibility) {
        return plan.getBatchesList().stream()
                .filter(batch -> batch.getReversibility().equals(reversibility))
                .findFirst();
    }
}
