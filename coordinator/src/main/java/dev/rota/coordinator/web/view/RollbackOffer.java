package dev.rota.coordinator.web.view;

import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Plan;
import java.util.List;

/** A mode of the rollback form that a dry run has accepted, with that plan and the form's time for the health gate. */
public record RollbackOffer(String mode, Plan plan, String stable) {
    public static final String FROM_BACKUPS = "from-backups";

    /** The empty mode follows the evidence. */
    public static final List<String> MODES = List.of("", "full-stop", FROM_BACKUPS);

    public boolean loses() {
        return PlanSummary.hops(plan).stream()
                .flatMap(hop -> hop.getUndoList().stream())
                .anyMatch(undo -> !undo.getPossible());
    }
}
