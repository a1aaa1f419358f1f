@import dev.rota.wire.operator.v1.Requirement
@import java.util.List
@import static dev.rota.coordinator.web.view.Formats.*
@param List<Requirement> all
@param boolean brief = false
@for(var r : all)
  @if(!r.getState().equals("met"))
    <%-- These sentences only say what the button below them does. --%>
    !{boolean repeats = brief && List.of("REVIEW_REQUIRED", "APPROVAL_REQUIRED").contains(r.getCode()) && r.getAnswersCount() > 0;}
    <p><span class="badge warn">${r.getName()}: ${r.getState().replace('-', ' ')}</span>@if(!repeats) ${sentence(r.getSentence())} <code>${r.getCode()}</code>@endif</p>
  @endif
@endfor
!{var met = all.stream().filter(r -> r.getState().equals("met")).map(Requirement::getName).toList();}
@if(!met.isEmpty())
  <p class="faint">Requirements met: ${String.join(", ", met)}</p>
@endif
