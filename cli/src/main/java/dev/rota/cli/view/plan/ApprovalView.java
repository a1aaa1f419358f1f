package dev.rota.cli.view.plan;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Approver;
import dev.rota.wire.operator.v1.Plan;
import java.util.ArrayList;
import java.util.List;

/** Renders whether a plan is approved, and by whom. */
public final class ApprovalView {
    private ApprovalView() {}

    /** The command that approves the plan, and who may run it. */
    public static String command(Plan plan) {
        return "rota plan approve " + IdFormat.shown(plan.getId()) + "   (as an operator other than "
                + plan.getCreatedBy() + ")";
    }

    static void add(Plan plan, Text text) {
        if (!plan.hasApproval()) {
            return;
        }
        List<String> parts = new ArrayList<>();
        PlanSummary.rejection(plan).ifPresent(parts::add);
        if (PlanSummary.needsApproval(plan)) {
            parts.add(plan.getDryRun() ? "required" : "required from an operator other than " + plan.getCreatedBy());
        }
        for (Approver approver : plan.getApproval().getApproversList()) {
            parts.add("approved by " + approver.getName() + " at " + TimeFormat.full(approver.getAt())
                    + (approver.getRevoked() ? ", who has since been revoked" : ""));
        }
        text.field("approval", String.join("; ", parts), plan.getApproval().getApproved() ? Tone.GOOD : Tone.WARN);
    }
}
