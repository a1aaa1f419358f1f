@import dev.rota.summary.DowntimeForecast
@import dev.rota.summary.PlanSummary
@import dev.rota.summary.RollbackStatement
@import dev.rota.wire.operator.v1.Plan
@import static dev.rota.coordinator.web.view.Formats.*
@param Plan plan
<dl class="facts">
  @template.part.fact(name = "Expected downtime", value = plan.getBatchesCount() == 0 ? "" : DowntimeForecast.of(plan))
  @template.part.fact(name = "Also stops", value = PlanSummary.neighbours(plan))
  @template.part.fact(name = RollbackStatement.recovers(plan) ? "Data" : "Rollback", value = RollbackStatement.of(plan))
  @template.part.fact(name = "Evidence", value = PlanSummary.evidence(plan))
  @template.part.fact(name = "Duration", value = PlanSummary.duration(plan))
  @template.part.fact(name = "Smoke tests", value = PlanSummary.smokeTests(plan))
  @template.part.fact(name = "On failure", value = PlanSummary.failure(plan))
  @template.part.fact(name = "Window", value = !plan.hasBinding() ? "" : plan.getBinding().getWindow().isEmpty() ? "any matching window" : plan.getBinding().getWindow())
  @template.part.fact(name = "Left out", value = String.join(", ", plan.getScope().getLeftOutList()))
  @template.part.fact(name = "Finalization", value = plan.getFinalization())
  @template.part.fact(name = "Notes overridden", value = plan.getOverride())
  @template.part.fact(name = "Tried again because", value = plan.getAgain())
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
      <li>already broken: ${broken.getNode()} ${broken.getSentence()}</li>
    @endfor
  </ul>
@endif
