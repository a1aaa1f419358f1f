@import dev.rota.summary.*
@import dev.rota.wire.operator.v1.Plan
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param Plan plan
@template.part.sections(all = List.of(PlanFacts.scope(plan, false), PlanFacts.consequences(plan), PlanFacts.approval(plan, at -> time(at))))
@if(plan.hasBinding())
  !{var binding = plan.getBinding();}
  <dl class="facts">
    @template.part.fact(name = "Window", value = PlanSummary.window(binding))
    @template.part.fact(name = "Time needed", value = binding.getNeedsMs() == 0 ? "" : elapsed(binding.getNeedsMs()) + " for the longest turn and its rollback")
    @template.part.fact(name = "First turn", value = binding.getForecastList().stream().filter(work -> work.getOpening() > 0).findFirst().map(work -> time(work.getFrom()) + ", if applied now").orElse(""))
    @template.part.fact(name = "Never fits", value = readable(binding.getAlarm()))
  </dl>
@endif
@template.part.sections(all = PlanChanges.of(plan, true), maxRows = 500)
!{var warnings = PlanSummary.warnings(plan);}
@if(!warnings.isEmpty())
  <h3>Warnings</h3>
  <ul class="warnings">
    @for(var warning : warnings)
      <li>${warning}</li>
    @endfor
  </ul>
@endif
@template.part.sections(all = List.of(RolloutFacts.alreadyBroken(plan.getOversight().getAlreadyBrokenList()), PlanDetails.settings(plan)))
