@import dev.rota.coordinator.web.view.Action
@import dev.rota.coordinator.web.view.Frame
@import dev.rota.coordinator.web.view.Links
@import dev.rota.summary.PlanSummary
@import dev.rota.wire.operator.v1.Plan
@import static dev.rota.coordinator.web.view.Formats.*
@param Frame frame
@param Plan plan
@param Action action
@param boolean needsReason = false
@template.part.layout(frame = frame, title = action.label() + " the plan?", content = @`
  <h1>${action.label()} this plan for ${plan.getCluster()}?</h1>
  <section class="card edge ${plan.getMode().equals("soft") ? "warn" : "bad"}">
    <h2>${plan.getProduct()}, ${arrows(PlanSummary.change(plan))} @template.part.badge(state = plan.getMode())</h2>
    @template.part.planFacts(plan = plan)
    @template.part.confirm(frame = frame, action = action, cancel = Links.plan(plan.getId()), needsReason = needsReason)
  </section>
`)
