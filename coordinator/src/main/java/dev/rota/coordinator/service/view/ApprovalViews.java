package dev.rota.coordinator.service.view;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.audit.Approval;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.runtime.approval.ApprovalPolicy;
import dev.rota.wire.operator.v1.PlanApproval;
import java.util.Optional;

/** Builds the approval state of a plan. */
public final class ApprovalViews {
    private ApprovalViews() {}

    /** Empty if the plan needs no approval, and nobody has approved or rejected it. */
    public static Optional<PlanApproval> of(Plan plan, ApprovalPolicy policy) {
        PlanApproval.Builder b = PlanApproval.newBuilder().setRequired(policy.required(plan));
        for (Approval approval : policy.approvals(plan)) {
            boolean counts = policy.counts(approval);
            b.setApproved(b.getApproved() || counts)
                    .addApproversBuilder()
                    .setName(approval.by())
                    .setAt(TimeCodec.timestamp(approval.at()))
                    .setRevoked(!counts);
        }
        policy.rejection(plan)
                .ifPresent(no -> b.setApproved(false).setRejectedBy(no.by()).setRejectionReason(no.rejection()));
        return Optional.of(b.build()).filter(state -> !state.equals(PlanApproval.getDefaultInstance()));
    }
}
