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

    /** Empty if the plan neither needs nor has an approval. */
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
        return b.getRequired() || b.getApproversCount() > 0 ? Optional.of(b.build()) : Optional.empty();
    }
}
