@import dev.rota.coordinator.web.view.PlanFacts
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Plan
@import static dev.rota.coordinator.web.view.Formats.*
@param Plan plan
<dl class="facts">
  @template.part.facts(all = PlanFacts.summary(plan))
  @template.part.fact(name = "Approval", value = PlanSummary.rejection(plan).orElse(PlanSummary.needsApproval(plan) ? "required from an operator other than " + plan.getCreatedBy() : ""))
  @for(var approver : plan.getApproval().getApproversList())
    @template.part.fact(name = "Approved by", value = approver.getName() + " at " + time(approver.getAt()) + (approver.getRevoked() ? " (revoked since)" : ""))
  @endfor
</dl>
!{var warnings = PlanSummary.warnings(plan);}
@if(!warnings.isEmpty() || plan.getOversight().getAlreadyBrokenCount() > 0)
  <h3>Warnings</h3>
  <ul class="warnings">
    @for(var warning : warnings)
      <li>${warning}</li>
    @endfor
    @for(var broken : plan.getOversight().getAlreadyBrokenList())
      <li>already broken: ${broken.getSentence()}</li>
    @endfor
  </ul>
@endif
