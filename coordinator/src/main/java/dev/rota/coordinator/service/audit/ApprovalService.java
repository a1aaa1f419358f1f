package dev.rota.coordinator.service.audit;

import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.PlanService;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import java.util.concurrent.CompletableFuture;

/** Approves and rejects plans. See {@code OperatorApi} for the contract. */
public final class ApprovalService {
    private final RequestGate gate;
    private final ApprovalCommands approvals;
    private final PlanService plans;

    public ApprovalService(RequestGate gate, ApprovalCommands approvals, PlanService plans) {
        this.gate = gate;
        this.approvals = approvals;
        this.plans = plans;
    }

    /** Records the caller's approval of someone else's plan, and shows the plan. */
    public CompletableFuture<Plan> approve(Identity caller, ApprovePlanRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changePlan(q.getPlanId()), by -> {
            Requests.requestId(q.getRequestId());
            return gate.respond(approvals.approve(q.getPlanId(), by), plan -> plans.view(plan, false));
        });
    }

    /** Records that a plan must never be applied, and shows the plan. */
    public CompletableFuture<Plan> reject(Identity caller, RejectPlanRequest q) {
        return gate.call(caller, Role.OPERATOR, rights -> rights.changePlan(q.getPlanId()), by -> {
            Requests.requestId(q.getRequestId());
            String reason = Requests.reason(q.getReason(), "a rejection");
            return gate.respond(approvals.reject(q.getPlanId(), by, reason), plan -> plans.view(plan, false));
        });
    }
}
