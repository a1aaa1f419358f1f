package dev.rota.coordinator.web.view;

import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Plan;
import java.util.List;

/** A mode of the rollback form that a dry run has accepted, with that plan and the form's time for the health gate. */
public record RollbackOffer(String mode, Plan plan, String stable) {
    public static final String FROM_BACKUPS = "from-backups";

    /** The empty mode follows the evidence. */
    public static final List<String> MODES = List.of("", "full-stop", FROM_BACKUPS);

    /** The modes that are not certain to be refused. */
    public static List<String> modes(Plan undone, boolean restorable) {
        return undone.getOperation().equals("reload")
                ? List.of("")
                : MODES.stream()
                        .filter(m -> restorable || !m.equals(FROM_BACKUPS))
                        .toList();
    }

    public boolean loses() {
        return PlanSummary.hops(plan).stream()
                .flatMap(hop -> hop.getUndoList().stream())
                .anyMatch(undo -> !undo.getPossible());
    }
}
